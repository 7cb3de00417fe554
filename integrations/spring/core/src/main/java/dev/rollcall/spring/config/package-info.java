/**
 * Reads settings of applications from keys of the registry: {@code spring.config.import=rollcall:}.
 *
 * <p>Entry point: {@link dev.rollcall.spring.config.KeysLocationResolver}, which Spring Boot calls
 * while it collects settings, before there is an application context. {@link
 * dev.rollcall.spring.config.SettingsWatch} refreshes the settings when keys change.
 *
 * <p>This package does not use Spring Boot's bootstrap context, because Spring Boot 4 moved that
 * class to another package.
 */
@NullMarked
package dev.rollcall.spring.config;

import org.jspecify.annotations.NullMarked;
