package dev.rollcall.server.gateway.eureka;

import static dev.rollcall.testkit.FuzzTarget.requireEqual;
import static dev.rollcall.testkit.FuzzTarget.requireOneLine;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.gateway.eureka.InstanceReader.Registration;
import dev.rollcall.server.gateway.eureka.InstanceWriter.Action;
import dev.rollcall.server.gateway.http.ResponseMemory;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.testkit.FuzzTarget;
import dev.rollcall.testkit.FuzzTargets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Fuzzes the bodies of registrations. A body is either refused with one line, or converted to an
 * instance with three properties: it can be encoded in every format, all Eureka clients can parse
 * it in a list, and registering the encoded instance again does not change it.
 */
public final class EurekaFuzzTest implements FuzzTargets {
  private static final long NOW_MILLIS = 1_800_000_000_000L;
  private static final String APP = "ORDERS";

  private static final InstanceWriter WRITER = new InstanceWriter(lease -> OptionalLong.of(90_000));
  private static final WireEncoder ENCODER = new WireEncoder(WRITER);
  private static final ListEncoder LISTS =
      new ListEncoder(ResponseMemory.ofThisProcess(), Clock.SYSTEM);

  @Override
  public List<FuzzTarget> targets() {
    return List.of(
        new FuzzTarget("EUREKA_JSON", EurekaFuzzTest::json, List.of(JSON.getBytes(UTF_8))),
        new FuzzTarget("EUREKA_XML", EurekaFuzzTest::xml, List.of(XML.getBytes(UTF_8))));
  }

  /** Fuzzes {@link JsonBody} and {@link InstanceReader}. */
  private static void json(byte[] input) {
    check(() -> JsonBody.read(input, Wire.INSTANCE));
  }

  /** Fuzzes {@link XmlReader} and {@link InstanceReader}. */
  private static void xml(byte[] input) {
    check(() -> XmlReader.read(input, Wire.INSTANCE, attributes -> {}));
  }

  @FunctionalInterface
  private interface Body {
    JsonObject read() throws MalformedBody;
  }

  private static void check(Body body) {
    Registration read;
    try {
      read = InstanceReader.read(body.read(), APP, NOW_MILLIS);
    } catch (MalformedBody | InvalidRequest e) {
      requireOneLine(e);
      return;
    }
    try {
      requireValidEncodings(read);
    } catch (MalformedBody e) {
      throw new AssertionError("the encoded instance cannot be parsed", e);
    }
  }

  private static void requireValidEncodings(Registration read) throws MalformedBody {
    String json = encode(read, WireFormat.JSON);
    for (WireFormat format : WireFormat.values()) {
      byte[] encoded = encode(read, format).getBytes(UTF_8);
      var wire =
          format.isJson()
              ? JsonBody.read(encoded, Wire.INSTANCE)
              : XmlReader.read(encoded, Wire.INSTANCE, attributes -> {});
      requireEqual(InstanceReader.text(wire, Wire.APP), Optional.of(APP));
      if (format == WireFormat.JSON) {
        requireEqual(encode(InstanceReader.read(wire, APP, NOW_MILLIS), WireFormat.JSON), json);
      }
    }
    EurekaInstanceSchema.assertParseable(WRITER.write(registered(read), Action.ADDED));
  }

  private static String encode(Registration read, WireFormat format) {
    byte[] instance = ENCODER.whole(registered(read), format);
    return LISTS.answer(out -> WireEncoder.alone(out, instance), format).text();
  }

  private static RegisteredInstance registered(Registration read) {
    return new RegisteredInstance(read.instance(), 1, 1, 1);
  }

  private static final String JSON =
      """
      {"instance":{"instanceId":"o-1","hostName":"h1","app":"ORDERS","ipAddr":"10.0.0.1",
      "status":"UP","port":{"$":8080,"@enabled":"true"},"securePort":{"$":8443,"@enabled":"false"},
      "countryId":1,"dataCenterInfo":{"@class":"x","name":"Amazon","metadata":{"availability-zone":
      "z2"}},"leaseInfo":{"renewalIntervalInSecs":30,"durationInSecs":90},"metadata":{"a$b":"x",
      "my_key":"a<b&c","weight":"7"},"homePageUrl":"http://h1/","vipAddress":"orders,o2",
      "lastDirtyTimestamp":"1700000000123","actionType":"ADDED","new":{"a":[1,2,{"b":null}]}}}
      """;

  private static final String XML =
      """
      <?xml version="1.0"?><instance><instanceId>o-1</instanceId><hostName>h1</hostName>\
      <app>ORDERS</app><ipAddr>10.0.0.1</ipAddr><status>UP</status>\
      <overriddenstatus>UNKNOWN</overriddenstatus><port enabled="true">8080</port>\
      <securePort enabled="false">8443</securePort><dataCenterInfo class="x"><name>MyOwn</name>\
      </dataCenterInfo><leaseInfo><durationInSecs>90</durationInSecs></leaseInfo>\
      <metadata><a_-b>x</a_-b><my__key>a&lt;b&amp;c&#233;</my__key><_.0031>z</_.0031></metadata>\
      <vipAddress>orders</vipAddress><lastDirtyTimestamp>1700000000123</lastDirtyTimestamp>\
      <list><e a="1">x</e><e/><e><![CDATA[<&>]]></e></list></instance>
      """;
}
