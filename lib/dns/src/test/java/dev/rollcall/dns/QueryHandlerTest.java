package dev.rollcall.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.dns.Directory.Names;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/** Tests the responses to single DNS messages. */
class QueryHandlerTest {
  private final FakeDirectory directory = new FakeDirectory();
  private final Random random = new Random(7);
  private QueryHandler handler = handler(QueryHandler.UDP_BYTES_MAX);
  private InetAddress client = address("10.0.0.7");

  private QueryHandler handler(int udpBytesMax) {
    return new QueryHandler(directory, udpBytesMax, /* seconds= */ () -> 42, random::nextDouble);
  }

  private static InetAddress address(String text) {
    return Addresses.parse(text).orElseThrow();
  }

  @BeforeEach
  void fill() {
    directory.instances.put(
        "/web",
        List.of(
            FakeDirectory.up("10.0.0.1", 80, "blue"),
            FakeDirectory.up("10.0.0.2", 81, "green"),
            new Directory.Instance("10.0.0.3", 80, 100, "", List.of(), false)));
    directory.instances.put("/web.v2", List.of(FakeDirectory.up("fd00::2", 80)));
    directory.instances.put(
        "/down", List.of(new Directory.Instance("10.0.0.3", 80, 1, "", List.of(), false)));
    directory.instances.put("/named", List.of(FakeDirectory.up("db.example.com", 5432)));
    directory.instances.put("team/web", List.of(FakeDirectory.up("10.0.0.9", 80)));
  }

  private Message query(String name, int type) {
    return query(Message.newQuery(Record.newRecord(name(name), type, DClass.IN)), false);
  }

  private Message query(Message query, boolean isTcp) {
    try {
      return new Message(handler.respond(query.toWire(), client, isTcp).orElseThrow());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static Name name(String text) {
    return Name.fromConstantString(text);
  }

  private static List<String> data(Message response) {
    return response.getSection(Section.ANSWER).stream().map(Record::rdataToString).toList();
  }

  @Test
  void serviceNameHasTheAddressesOfInstancesThatAreUp() {
    Message response = query("web.service.consul.", Type.A);

    assertThat(data(response)).containsExactlyInAnyOrder("10.0.0.1", "10.0.0.2");
    assertThat(response.getSection(Section.ANSWER)).allMatch(record -> record.getTTL() == 0);
    assertThat(response.getHeader().getFlag(Flags.AA)).isTrue();
    assertThat(data(query("web.service.rollcall.", Type.A))).hasSize(2);
    assertThat(data(query("web.service.dc1.consul.", Type.A))).hasSize(2);
    assertThat(data(query("web.service.team.ns.dc1.dc.consul.", Type.A)))
        .containsExactly("10.0.0.9");
  }

  /** Not NXDOMAIN: resolvers would cache it, although the name may exist. */
  @Test
  void temporaryFailureIsAnsweredWithServfail() {
    directory.isUnavailable = true;
    Message response = query("web.service.consul.", Type.A);

    assertThat(response.getRcode()).isEqualTo(Rcode.SERVFAIL);
    assertThat(response.getQuestion().getName()).hasToString("web.service.consul.");
  }

  /** Some forwarders randomize the case of the letters in a query, and check it in the response. */
  @Test
  void questionIsReturnedUnchanged() {
    Message response = query("wEb.SERvice.consul.", Type.A);

    assertThat(response.getQuestion().getName()).hasToString("wEb.SERvice.consul.");
    assertThat(data(response)).hasSize(2);
  }

  @Test
  void tagSelectsInstancesAndServiceNameMayHaveDots() {
    assertThat(data(query("blue.web.service.consul.", Type.A))).containsExactly("10.0.0.1");
    assertThat(data(query("_web._green.service.consul.", Type.A))).containsExactly("10.0.0.2");
    assertThat(data(query("_web._tcp.service.consul.", Type.A))).hasSize(2);
    assertThat(data(query("web.v2.service.consul.", Type.AAAA)))
        .containsExactly("fd00:0:0:0:0:0:0:2");
  }

  @Test
  void srvResponseIncludesTheAddressesOfItsTargets() {
    Message response = query("web.service.consul.", Type.SRV);

    var ports = new HashMap<String, Integer>();
    for (Record record : response.getSection(Section.ANSWER)) {
      var service = (SRVRecord) record;
      ports.put(service.getTarget().toString(), service.getPort());
    }
    assertThat(ports).isEqualTo(Map.of("0a000001.addr.consul.", 80, "0a000002.addr.consul.", 81));
    assertThat(response.getSection(Section.ADDITIONAL)).hasSize(2);
    assertThat(data(query("0a000002.addr.consul.", Type.A))).containsExactly("10.0.0.2");
  }

  /** nginx queries A and AAAA, and fails if the response to either is NXDOMAIN. */
  @Test
  void knownNameWithoutRecordsOfTheTypeIsNotNxdomain() {
    for (Message response :
        List.of(query("web.service.consul.", Type.AAAA), query("down.service.rollcall.", Type.A))) {
      assertThat(response.getRcode()).isEqualTo(Rcode.NOERROR);
      assertThat(data(response)).isEmpty();
      assertThat(response.getSection(Section.AUTHORITY).getFirst().getType()).isEqualTo(Type.SOA);
    }
    assertThat(query("other.service.consul.", Type.A).getRcode()).isEqualTo(Rcode.NXDOMAIN);
    assertThat(query("web.service.dc2.consul.", Type.A).getRcode()).isEqualTo(Rcode.NXDOMAIN);
    assertThat(query("web.example.com.", Type.A).getRcode()).isEqualTo(Rcode.REFUSED);
    assertThat(query(".", Type.NS).getRcode()).isEqualTo(Rcode.REFUSED);
  }

  @Test
  void instanceWithAHostNameHasACnameRecord() {
    assertThat(data(query("named.service.consul.", Type.A))).containsExactly("db.example.com.");
    assertThat(data(query("named.service.consul.", Type.SRV)))
        .containsExactly("1 25600 5432 db.example.com.");
  }

  @Test
  void hostInvalidInDnsIsLeftOut() {
    directory.instances.put(
        "/long", List.of(FakeDirectory.up("x".repeat(64) + ".example.com", 80)));

    assertThat(data(query("long.service.consul.", Type.A))).isEmpty();
    assertThat(data(query("long.service.consul.", Type.SRV))).isEmpty();
  }

  @Test
  void newerVersionOfEdnsIsRefused() {
    var query = Message.newQuery(Record.newRecord(name("web.service.consul."), Type.A, DClass.IN));
    query.addRecord(new OPTRecord(1_232, 0, 1), Section.ADDITIONAL);

    assertThat(query(query, false).getRcode()).isEqualTo(Rcode.BADVERS);
  }

  @Test
  void reverseLookupReturnsNamesInTheDomainOfTheirClients() {
    var host = Optional.of("host1");
    directory.names.put(address("10.0.0.1"), new Names(host, List.of(), List.of("web")));
    directory.names.put(address("10.0.0.2"), new Names(host, List.of("shop"), List.of()));
    directory.names.put(address("::1"), new Names(Optional.empty(), List.of("six"), List.of()));

    assertThat(data(query("1.0.0.10.in-addr.arpa.", Type.PTR)))
        .containsExactly("web.service.rollcall.");
    assertThat(data(query("2.0.0.10.in-addr.arpa.", Type.PTR)))
        .containsExactly("host1.node.dc1.consul.");
    assertThat(data(query("1." + "0.".repeat(31) + "ip6.arpa.", Type.PTR)))
        .containsExactly("six.service.dc1.consul.");
    assertThat(query("9.9.9.9.in-addr.arpa.", Type.PTR).getRcode()).isEqualTo(Rcode.SERVFAIL);
  }

  @Test
  void nameWithoutUsableInstancesDoesNotExistForConsul() {
    for (String name : List.of("down.service.", "none.web.service.", "_web._udp.service.")) {
      assertThat(query(name + "consul.", Type.SRV).getRcode()).as(name).isEqualTo(Rcode.NXDOMAIN);
      assertThat(query(name + "rollcall.", Type.SRV).getRcode()).as(name).isEqualTo(Rcode.NOERROR);
    }
  }

  @Test
  void shortNamesOfRfc2782AndTagsWithDotsAreFound() {
    directory.instances.put("/api", List.of(FakeDirectory.up("10.0.0.1", 80, "v1.2.3")));

    assertThat(data(query("_web._tcp.consul.", Type.SRV))).hasSize(2);
    assertThat(data(query("_web._blue.dc1.consul.", Type.SRV))).hasSize(1);
    assertThat(data(query("v1.2.3.api.service.consul.", Type.A))).containsExactly("10.0.0.1");
  }

  @Test
  void domainHasANameServer() {
    assertThat(data(query("rollcall.", Type.NS))).containsExactly("host1.node.rollcall.");
    Message response = query("web.service.consul.", Type.SOA);

    assertThat(data(response)).singleElement().asString().startsWith("ns.consul. ");
    assertThat(response.getSection(Section.AUTHORITY).getFirst().rdataToString())
        .isEqualTo("host1.node.dc1.consul.");
    assertThat(response.getSection(Section.ADDITIONAL).getFirst().rdataToString())
        .isEqualTo("10.0.0.5");
  }

  @Test
  void hostIsFoundByItsNameAndIsTheTargetOfItsServices() {
    directory.instances.put("/local", List.of(FakeDirectory.up("10.0.0.5", 80).withNode("host1")));

    assertThat(data(query("local.service.consul.", Type.SRV)))
        .containsExactly("1 25600 80 host1.node.dc1.consul.");
    assertThat(data(query("HOST1.node.dc1.consul.", Type.A))).containsExactly("10.0.0.5");
    assertThat(data(query("host1.node.consul.", Type.TXT))).containsExactly("zone=z1");
    assertThat(data(query("10.0.0.9.node.consul.", Type.A))).containsExactly("10.0.0.9");
    assertThat(query("host1.node.consul.", Type.AAAA).getRcode()).isEqualTo(Rcode.NOERROR);
    assertThat(query("host2.node.consul.", Type.A).getRcode()).isEqualTo(Rcode.NXDOMAIN);
  }

  @Test
  void preparedQueryHasItsOwnTtl() {
    directory.queries.put(
        "geo", new Directory.QueryResult(List.of(FakeDirectory.up("10.0.0.1", 80)), 10));

    assertThat(query("geo.query.consul.", Type.A).getSection(Section.ANSWER))
        .singleElement()
        .returns(10L, Record::getTTL);
    assertThat(query("none.query.consul.", Type.A).getRcode()).isEqualTo(Rcode.NXDOMAIN);
  }

  /** Returns HAProxy's query for a service of 60 instances. */
  private Message queryOfHaproxy() {
    directory.instances.put(
        "/hp", IntStream.range(0, 60).mapToObj(i -> FakeDirectory.up("10.1.0." + i, 80)).toList());
    var question = Record.newRecord(name("_hp._tcp.service.consul."), Type.SRV, DClass.IN);
    var query = Message.newQuery(question);
    query.addRecord(new OPTRecord(8_192, 0, 0), Section.ADDITIONAL);
    return query;
  }

  @Test
  void udpResponseIsAsLongAsTheClientAccepts() {
    Message response = query(queryOfHaproxy(), false);

    assertThat(data(response)).hasSize(60);
    assertThat(response.getHeader().getFlag(Flags.TC)).isFalse();
  }

  @Test
  void truncatedResponseHasTheSameInstancesForTheSameClient() {
    handler = handler(1_232);
    Message first = query(queryOfHaproxy(), false);
    assertThat(first.numBytes()).isLessThanOrEqualTo(1_232);
    assertThat(first.getHeader().getFlag(Flags.TC)).isTrue();
    assertThat(data(query(queryOfHaproxy(), false)))
        .containsExactlyInAnyOrderElementsOf(data(first))
        .isNotEqualTo(data(first));

    var ofAllClients = new HashSet<String>();
    for (int i = 0; i < 20; i++) {
      client = address("10.9.0." + i);
      ofAllClients.addAll(data(query(queryOfHaproxy(), false)));
    }
    assertThat(ofAllClients).hasSize(60);
  }

  @Test
  void longAnswerIsTruncated() {
    directory.instances.put(
        "/many",
        IntStream.range(0, 200).mapToObj(i -> FakeDirectory.up("10.1.0." + i, 80)).toList());
    var query = Message.newQuery(Record.newRecord(name("many.service.consul."), Type.A, DClass.IN));

    Message small = query(query, false);
    assertThat(small.getHeader().getFlag(Flags.TC)).isTrue();
    assertThat(small.numBytes()).isLessThanOrEqualTo(512);
    assertThat(data(query(query, true))).hasSize(200);

    var withEdns = query.clone();
    withEdns.addRecord(new OPTRecord(4_096, 0, 0), Section.ADDITIONAL);
    Message larger = query(withEdns, false);
    assertThat(data(larger)).hasSizeGreaterThan(data(small).size());
    assertThat(larger.getOPT()).isNotNull();
  }

  @Test
  void additionalAddressesAreRemovedBeforeSrvRecords() {
    directory.instances.put(
        "/ports",
        IntStream.range(0, 20).mapToObj(i -> FakeDirectory.up("10.1.0." + i, 80)).toList());
    var question = Record.newRecord(name("ports.service.consul."), Type.SRV, DClass.IN);
    var query = Message.newQuery(question);
    query.addRecord(new OPTRecord(1_232, 0, 0), Section.ADDITIONAL);

    Message response = query(query, false);

    assertThat(response.getHeader().getFlag(Flags.TC)).isTrue();
    assertThat(response.numBytes()).isBetween(1_200, 1_232);
    assertThat(data(response)).hasSize(20);
    assertThat(response.getOPT()).isNotNull();
  }

  /** TCP responses do not have the flag TC, because some resolvers drop a TCP response with it. */
  @Test
  void truncationFlagIsSetOnlyOverUdp() {
    directory.instances.put(
        "/long",
        IntStream.range(0, 1_000)
            .mapToObj(i -> FakeDirectory.up("n" + i + ".example.com".repeat(9), 80))
            .toList());
    var question = Record.newRecord(name("long.service.consul."), Type.SRV, DClass.IN);

    Message response = query(Message.newQuery(question), true);

    assertThat(response.numBytes()).isBetween(60_000, 65_535);
    assertThat(data(response)).hasSizeBetween(400, 999);
    assertThat(response.getHeader().getFlag(Flags.TC)).isFalse();
  }

  @Test
  void unrequestedRecordsTakeNoSpace() {
    var instances = new ArrayList<Directory.Instance>();
    IntStream.range(0, 300).forEach(i -> instances.add(FakeDirectory.up("fd00::" + i, 80)));
    IntStream.range(0, 5).forEach(i -> instances.add(FakeDirectory.up("10.1.0." + i, 80)));
    directory.instances.put("/both", instances);

    Message response = query("both.service.consul.", Type.A);

    assertThat(data(response)).hasSize(5);
    assertThat(response.getHeader().getFlag(Flags.TC)).isFalse();
  }

  /** HAProxy rounds SRV weights up to multiples of 256. */
  @Test
  void srvRecordsHaveScaledWeights() {
    assertThat(srvWeights(100, 200)).containsExactly(25_600, 51_200);
    assertThat(srvWeights(1, 1_000)).containsExactly(65, 65_535);
    assertThat(srvWeights(1, 65_535)).containsExactly(1, 65_535);
  }

  private List<Integer> srvWeights(int... instanceWeights) {
    directory.instances.put(
        "/weighted",
        Arrays.stream(instanceWeights)
            .mapToObj(weight -> new Directory.Instance("10.2.0.1", 80, weight, "", List.of(), true))
            .toList());
    return query("weighted.service.consul.", Type.SRV).getSection(Section.ANSWER).stream()
        .map(record -> ((SRVRecord) record).getWeight())
        .sorted()
        .toList();
  }

  @Test
  void textRecordsListEachSetOfTagsOnce() {
    directory.instances.put(
        "/tagged",
        List.of(
            FakeDirectory.up("10.0.0.1", 80, "blue", "v2"),
            FakeDirectory.up("10.0.0.2", 80, "blue", "v2"),
            FakeDirectory.up("10.0.0.3", 80)));

    assertThat(data(query("tagged.service.consul.", Type.TXT))).containsExactly("blue v2");
  }

  @Test
  void backslashInATagIsNoEscape() {
    directory.instances.put("/tagged", List.of(FakeDirectory.up("10.0.0.1", 80, "a\\9")));

    var text =
        (TXTRecord) query("tagged.service.consul.", Type.TXT).getSection(Section.ANSWER).getFirst();

    assertThat(text.getStringsAsByteArrays()).containsExactly(new byte[] {'a', '\\', '9'});
  }

  @Test
  void zoneOfTheClientComesFirstAndWeightsApply() {
    directory.zones.put("10.0.0.7", "z1");
    directory.instances.put(
        "/zoned",
        List.of(
            new Directory.Instance("10.0.1.1", 80, 900, "z2", List.of(), true),
            new Directory.Instance("10.0.1.2", 80, 300, "z1", List.of(), true),
            new Directory.Instance("10.0.1.3", 80, 100, "z1", List.of(), true)));

    var first = new HashMap<String, Integer>();
    for (int i = 0; i < 1_000; i++) {
      first.merge(data(query("zoned.service.consul.", Type.A)).getFirst(), 1, Integer::sum);
    }

    assertThat(first).containsOnlyKeys("10.0.1.2", "10.0.1.3");
    assertThat(first.get("10.0.1.2")).isBetween(700, 800);
  }

  @Test
  void invalidQuestionGetsAnErrorOrNoAnswer() throws IOException {
    var query = Message.newQuery(Record.newRecord(name("web.service.consul."), Type.A, DClass.IN));
    byte[] truncated = Arrays.copyOf(query.toWire(), 20);

    assertThat(new Message(handler.respond(truncated, client, false).orElseThrow()).getRcode())
        .isEqualTo(Rcode.FORMERR);
    assertThat(handler.respond(new byte[5], client, false)).isEmpty();
    query.getHeader().setFlag(Flags.QR);
    assertThat(handler.respond(query.toWire(), client, false)).isEmpty();
    query.getHeader().unsetFlag(Flags.QR);
    query.getHeader().setOpcode(Opcode.UPDATE);
    assertThat(new Message(handler.respond(query.toWire(), client, false).orElseThrow()).getRcode())
        .isEqualTo(Rcode.NOTIMP);
    for (int i = 0; i < 20_000; i++) {
      var randomBytes = new byte[random.nextInt(80)];
      random.nextBytes(randomBytes);
      handler.respond(randomBytes, client, i % 2 == 0); // must not throw
    }
  }
}
