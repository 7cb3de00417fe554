/**
 * The parts of Consul's API that agents and nodes share: names, the instance of a service, and the
 * JSON of services and checks. JSON is made of maps, lists, strings, numbers and booleans, so that
 * this module needs no library for it.
 */
@NullMarked
package dev.rollcall.wire.consul;

import org.jspecify.annotations.NullMarked;
