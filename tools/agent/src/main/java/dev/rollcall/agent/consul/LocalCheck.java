package dev.rollcall.agent.consul;

import dev.rollcall.v1.CheckStatus;
import dev.rollcall.v1.HealthCheck;

/**
 * A check of this host with its last result. Immutable.
 *
 * @param serviceId {@link #HOST} for a check of the whole host
 * @param sentOutput the output for the registry, which may be older
 */
record LocalCheck(
    String serviceId,
    CheckDefinition definition,
    CheckStatus status,
    String output,
    String sentOutput) {
  /** The service id of the host's own checks; no service has it. */
  static final String HOST = "";

  /** Returns a check before its first result. */
  static LocalCheck of(String serviceId, CheckDefinition definition) {
    return new LocalCheck(serviceId, definition, definition.message().getStatus(), "", "");
  }

  String id() {
    return definition.id();
  }

  boolean isCritical() {
    return status == CheckStatus.CHECK_STATUS_CRITICAL;
  }

  /** Returns a copy with another result, also for the registry. */
  LocalCheck with(CheckStatus next, String text) {
    return new LocalCheck(serviceId, definition, next, text, text);
  }

  /** Returns a copy with another output, which the registry gets later. */
  LocalCheck withUnsent(String text) {
    return new LocalCheck(serviceId, definition, status, text, sentOutput);
  }

  /** Returns the check with its latest output. */
  HealthCheck message() {
    return definition.message().toBuilder().setStatus(status).setOutput(output).build();
  }
}
