/**
 * Registers the application. Before the application stops, drains and then deregisters it, so that
 * no call fails.
 *
 * <p>Entry point: {@link dev.rollcall.spring.registration.RegistrationAutoConfiguration}. {@link
 * dev.rollcall.spring.registration.AutoRegistration} registers and deregisters the application;
 * {@link dev.rollcall.spring.registration.RollcallServiceRegistry} sends the requests. The modules
 * for each version of Spring Boot report ports to {@link
 * dev.rollcall.spring.registration.ServedPorts}, and convert {@link
 * dev.rollcall.spring.registration.RegistryCondition} to a health indicator.
 */
@NullMarked
package dev.rollcall.spring.registration;

import org.jspecify.annotations.NullMarked;
