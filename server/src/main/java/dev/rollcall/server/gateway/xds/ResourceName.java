package dev.rollcall.server.gateway.xds;

import dev.rollcall.store.instance.ServiceKey;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a resource, {@code [NAMESPACE/]SERVICE[:ENDPOINT][@SUBSET[+]]}. A listener, its
 * cluster and their endpoints have the same name. {@code =} may stand for {@code :}, and {@code ~}
 * for {@code @}: gRPC in Java and Node.js takes the name for a host with a port or a user.
 *
 * @param text the name as the client sent it, which responses repeat
 */
record ResourceName(String text, ServiceKey service, Choice choice) {
  private static final Pattern FORM =
      Pattern.compile(
          "(?:([\\w.-]{1,128})/)?([\\w.-]{1,128})"
              + "(?:[:=]([\\w.-]{1,64}))?(?:[@~]([\\w.-]{1,64})(\\+)?)?");

  /**
   * The part of a service that a name selects. Several names may select the same part.
   *
   * @param endpoint the name of the endpoint; empty for the one with protocol grpc, or else the
   *     main one
   * @param subset the name of a subset in the service's spec; empty for the service without its
   *     canaries
   * @param hasOthers whether other instances are called while none of the subset is available
   */
  record Choice(String endpoint, String subset, boolean hasOthers) {}

  /** Parses a name; empty if it is not the name of a service. */
  static Optional<ResourceName> parse(String text) {
    Matcher found = FORM.matcher(text);
    return found.matches()
        ? Optional.of(
            new ResourceName(
                text,
                new ServiceKey(orEmpty(found, 1), found.group(2)),
                new Choice(
                    orEmpty(found, 3),
                    orEmpty(found, 4),
                    found.group(4) == null || found.group(5) != null)))
        : Optional.empty();
  }

  /**
   * Returns the name of the cluster for the calls of a canary. Other instances get these calls
   * while the canary is not available.
   */
  String canary(String canary) {
    return "%s@%s+".formatted(text, canary);
  }

  /** Returns this name, which has no endpoint, with one. */
  ResourceName withEndpoint(String endpoint) {
    return parse(text.replaceFirst("(?=[@~])|$", ":" + endpoint)).orElseThrow();
  }

  private static String orEmpty(Matcher found, int group) {
    String text = found.group(group);
    return text == null ? "" : text;
  }
}
