package dev.rollcall.client.internal.transport;

import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.RegistryException.Refused;

/**
 * Reports that the application uses a version of protobuf, gRPC or Netty with which the client does
 * not work. With such a version, a class cannot be loaded or a method is missing. Then no response
 * can arrive, and waiting callers get this failure.
 */
public final class IncompatibleLibraries {
  private IncompatibleLibraries() {}

  /** Returns the failure for waiting callers. */
  public static RegistryException failureFor(LinkageError error) {
    Throwable cause = error;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return new Refused(
        Reason.OTHER,
        "the registry client does not work with the libraries of this application: " + cause,
        0,
        error);
  }
}
