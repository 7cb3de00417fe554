package dev.rollcall.server.gateway.eureka;

import dev.rollcall.server.gateway.spi.EurekaAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Names and constants in Eureka's JSON and XML, as its clients' codecs spell them. */
final class Wire {
  static final String INSTANCE = "instance";
  static final String APPLICATION = "application";
  static final String APPLICATIONS = "applications";

  /** The underscore is doubled by Eureka's escaping for XML, and JSON has the same name. */
  static final String VERSION = "versions__delta";

  static final String HASH = "apps__hashcode";

  static final String NAME = "name";
  static final String INSTANCE_ID = "instanceId";
  static final String HOST = "hostName";
  static final String APP = "app";
  static final String IP = EurekaAddress.FIELD;
  static final String STATUS = "status";

  /** The name of the field in JSON; XML, and some clients' JSON, write it in lower case. */
  static final String OVERRIDDEN = "overriddenStatus";

  static final String OVERRIDDEN_LOWER = "overriddenstatus";
  static final String PORT = "port";
  static final String SECURE_PORT = "securePort";
  static final String COUNTRY = "countryId";
  static final String DATA_CENTER = "dataCenterInfo";
  static final String LEASE = "leaseInfo";
  static final String RENEWAL_SECONDS = "renewalIntervalInSecs";
  static final String DURATION_SECONDS = "durationInSecs";
  static final String METADATA = "metadata";
  static final String VIP = "vipAddress";
  static final String SECURE_VIP = "secureVipAddress";
  static final String COORDINATING = "isCoordinatingDiscoveryServer";
  static final String UPDATED = "lastUpdatedTimestamp";
  static final String DIRTY = "lastDirtyTimestamp";
  static final String ACTION = "actionType";
  static final String ASG = "asgName";

  /** The XML attribute with the name of a Java class. */
  static final String CLASS = "@class";

  static final String ENABLED = "@enabled";

  /** The text of an XML element that has attributes. */
  static final String TEXT = "$";

  static final String EMPTY_MAP_CLASS = "java.util.Collections$EmptyMap";
  static final String DATA_CENTER_CLASS = "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo";
  static final String AMAZON_CLASS = "com.netflix.appinfo.AmazonInfo";
  static final String MY_OWN = "MyOwn";
  static final String AMAZON = "Amazon";

  /**
   * The status of an instance whose status is unknown, and the overridden status without an
   * override.
   */
  static final String UNKNOWN = "UNKNOWN";

  /** The fields of an instance that a compact response contains. */
  static final Set<String> COMPACT =
      Set.of(
          INSTANCE_ID,
          APP,
          IP,
          VIP,
          SECURE_VIP,
          DATA_CENTER,
          HOST,
          STATUS,
          UPDATED,
          ACTION,
          ASG,
          PORT,
          SECURE_PORT);

  /** The field with the group of an app, which is in upper case, as apps are. */
  static final String GROUP = "appGroupName";

  /** The URL fields, in Eureka's order. */
  static final List<String> ADDRESSES =
      List.of("homePageUrl", "statusPageUrl", "healthCheckUrl", "secureHealthCheckUrl");

  /** String fields that the registry does not interpret. */
  static final List<String> TEXTS =
      Stream.concat(ADDRESSES.stream(), Stream.of(GROUP, COORDINATING, ASG, "sid")).toList();

  private Wire() {}
}
