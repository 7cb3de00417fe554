/** An application of Spring Cloud Consul, for {@code bin/drill consul-check --programs}. */
package dev.rollcall.interop.consul;
