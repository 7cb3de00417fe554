package dev.rollcall.wire.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rollcall.wire.InstanceRules;
import dev.rollcall.wire.RegistrationRules;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Consul's fixed names, and the registry's spelling of names that only Consul allows. The spelling
 * is part of the replicated state, so it must never change.
 */
public final class ConsulNames {
  /** The name of the only data center. */
  public static final String DATACENTER = "dc1";

  /** The version of Consul whose API agents and nodes implement. */
  public static final String VERSION = "1.14.11";

  /** The error of a Consul without a service mesh. Programs compare it. */
  public static final String NO_MESH = "Connect must be enabled in order to use this endpoint";

  /** The header in which an agent names its host when it forwards a request. */
  public static final String HOST_HEADER = "X-Rollcall-Host";

  /** The header with the namespace of that host; missing if the agent cannot record it. */
  public static final String HOST_NAMESPACE_HEADER = "X-Rollcall-Host-Namespace";

  /** The id of the check that passes while the agent of a host renews its lease. */
  public static final String SERF_CHECK = "serfHealth";

  /** The id of the check that is critical while a host is in maintenance mode. */
  public static final String NODE_MAINTENANCE = "_node_maintenance";

  /** The prefix of the check that is critical while a service is in maintenance mode. */
  public static final String SERVICE_MAINTENANCE = "_service_maintenance:";

  private static final Pattern NOT_IN_NAMES = Pattern.compile("[^A-Za-z0-9._-]+");
  private static final Pattern NOT_IN_IDS = Pattern.compile("[^ -~]+");
  private static final int KEPT_CHARACTERS_MAX = 46;
  private static final int HASH_DIGITS = 16;

  private ConsulNames() {}

  /**
   * Returns the name of a service in the registry: the name itself if it is valid, else its valid
   * characters and a hash. These fit into one label of DNS.
   */
  public static String service(String name) {
    boolean isValid =
        InstanceRules.name("service", name).isEmpty()
            && RegistrationRules.names(name, "").isEmpty();
    return isValid ? name : withHash(NOT_IN_NAMES.matcher(name).replaceAll("-"), folded(name));
  }

  /** Returns the id of an instance. It names the host, since Consul's ids are unique per host. */
  public static String instanceId(String host, String id) {
    String both = host + ":" + id;
    return InstanceRules.instanceId(both).isEmpty()
        ? both
        : withHash(NOT_IN_IDS.matcher(both).replaceAll("-"), both);
  }

  /** Returns the id of the node that a host is. */
  public static String nodeId(String host) {
    return UUID.nameUUIDFromBytes(host.getBytes(UTF_8)).toString();
  }

  /**
   * Returns a name with its ASCII letters in lower case. The case of other letters depends on the
   * version of Java.
   */
  public static String folded(String name) {
    char[] characters = name.toCharArray();
    for (int i = 0; i < characters.length; i++) {
      if (characters[i] >= 'A' && characters[i] <= 'Z') {
        characters[i] = Character.toLowerCase(characters[i]);
      }
    }
    return new String(characters);
  }

  private static String withHash(String valid, String original) {
    String digits = UUID.nameUUIDFromBytes(original.getBytes(UTF_8)).toString().replace("-", "");
    return valid.substring(0, Math.min(valid.length(), KEPT_CHARACTERS_MAX))
        + "-"
        + digits.substring(0, HASH_DIGITS);
  }
}
