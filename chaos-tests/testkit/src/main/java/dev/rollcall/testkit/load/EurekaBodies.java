package dev.rollcall.testkit.load;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** The request bodies of Eureka clients. */
public final class EurekaBodies {
  private EurekaBodies() {}

  /** Returns the JSON of an instance, as written by eureka-client 2 with Spring's defaults. */
  public static byte[] registration(String app, String id, long lastDirty, int number) {
    return """
    {"instance":{"instanceId":"%1$s","app":"%2$s","appGroupName":null,"ipAddr":"10.0.%3$d.%4$d",\
    "sid":"na","homePageUrl":"http://host-%5$d:8080/",\
    "statusPageUrl":"http://host-%5$d:8080/actuator/info",\
    "healthCheckUrl":"http://host-%5$d:8080/actuator/health","secureHealthCheckUrl":null,\
    "vipAddress":"%6$s","secureVipAddress":"%6$s","countryId":1,\
    "dataCenterInfo":{\
    "@class":"com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo","name":"MyOwn"},\
    "hostName":"host-%5$d","status":"UP","overriddenStatus":"UNKNOWN",\
    "leaseInfo":{"renewalIntervalInSecs":30,"durationInSecs":90,"registrationTimestamp":0,\
    "lastRenewalTimestamp":0,"evictionTimestamp":0,"serviceUpTimestamp":0},\
    "isCoordinatingDiscoveryServer":false,"lastUpdatedTimestamp":"%7$d",\
    "lastDirtyTimestamp":"%7$d",\
    "actionType":null,"asgName":null,"port":{"$":8080,"@enabled":"true"},\
    "securePort":{"$":443,"@enabled":"false"},\
    "metadata":{"management.port":"8080","build":"%7$d","zone":"z%8$d"}}}\
    """
        .formatted(
            id,
            app,
            number >> 8,
            number & 255,
            number,
            app.toLowerCase(Locale.ROOT),
            lastDirty,
            number % 3)
        .getBytes(StandardCharsets.UTF_8);
  }
}
