package dev.rollcall.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** Tests the sockets with dnsjava's resolver. */
class NameServerTest {
  private final FakeDirectory directory = new FakeDirectory();
  private final QueryHandler handler =
      new QueryHandler(
          directory, QueryHandler.UDP_BYTES_MAX, /* seconds= */ () -> 1, /* random= */ () -> 0.5);
  private NameServer server;

  @BeforeEach
  void start() throws BindException {
    server =
        NameServer.start(
            handler, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Runnable::run);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  /** The resolver repeats the query over TCP, because the UDP response is truncated. */
  @Test
  void longListArrivesCompletely() throws Exception {
    directory.instances.put(
        "/web",
        IntStream.range(0, 250).mapToObj(i -> FakeDirectory.up("10.1.0." + i, 80)).toList());
    var resolver = new SimpleResolver(server.address());
    var question =
        Record.newRecord(Name.fromConstantString("web.service.consul."), Type.A, DClass.IN);

    Message response = resolver.send(Message.newQuery(question));

    assertThat(response.getSection(Section.ANSWER)).hasSize(250);
  }

  @Test
  void occupiedPortIsReported() {
    assertThatThrownBy(() -> NameServer.start(handler, server.address(), Runnable::run))
        .isInstanceOf(BindException.class)
        .hasMessageContaining(Integer.toString(server.address().getPort()));
  }
}
