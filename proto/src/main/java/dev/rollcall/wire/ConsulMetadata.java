package dev.rollcall.wire;

/**
 * The fields of a Consul registration that have no equivalent in an instance. {@code
 * rollcall-agent} stores them as a JSON object in the metadata under {@link #KEY}, and nodes read
 * them for responses to Consul's clients. Each field may be absent.
 */
public final class ConsulMetadata {
  /** The metadata key of the JSON object. */
  public static final String KEY = "consul.fields";

  /**
   * The metadata key under which an agent tells why the check of an instance fails, unless the
   * catalog describes the instance.
   */
  public static final String CAUSE = "check";

  /**
   * The service id, a string. It is unique on its host, while instance ids are unique in a service.
   */
  public static final String ID = "id";

  /** An array of all tags, if some of them are not valid for an instance. */
  public static final String TAGS = "tags";

  /** 0 for a service without a port. An endpoint always has a port, so it cannot express this. */
  public static final String PORT = "port";

  /** The value of {@code TaggedAddresses}. */
  public static final String ADDRESSES = "addresses";

  /** The reason of the maintenance mode, a string; absent if the mode is off. */
  public static final String MAINTENANCE = "maintenance";

  private ConsulMetadata() {}
}
