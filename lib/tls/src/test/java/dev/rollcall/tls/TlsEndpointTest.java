package dev.rollcall.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rollcall.testkit.tls.TestAuthority;
import dev.rollcall.testkit.tls.TestAuthority.Issued;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.pkitesting.CertificateBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsEndpointTest {
  private static final String MEMBER = "member.rollcall";

  private final TestAuthority authority = TestAuthority.named("shop");
  private final List<String> warnings = new ArrayList<>();

  @TempDir private Path directory;

  private TlsFiles files(Issued certificate) {
    return files(certificate, authority);
  }

  private TlsFiles files(Issued certificate, TestAuthority trusted) {
    Path authorities =
        trusted.writeTo(directory.resolve("ca-%s.pem".formatted(certificate.key().hashCode())));
    return new TlsFiles(
        Optional.of(certificate.certificate()),
        Optional.of(certificate.key()),
        Optional.of(authorities));
  }

  private SslContext server(TlsFiles files) {
    return TlsEndpoint.open(files).ofServer(ClientAuth.OPTIONAL, TlsEndpoint.FOR_CLIENTS);
  }

  private SslContext client(TlsFiles files) {
    return TlsEndpoint.open(files).ofClient(TlsEndpoint.FOR_CLIENTS, warnings::add);
  }

  private TlsFiles withoutCertificate(TestAuthority trusted) {
    return new TlsFiles(
        Optional.empty(), Optional.empty(), Optional.of(trusted.writeTo(directory.resolve("ca"))));
  }

  private String refusal(SslContext client, SslContext server, String host) {
    Throwable failure = catchThrowable(() -> Handshake.of(client, server, host));
    assertThat(failure).isInstanceOf(SSLException.class);
    return TlsFailure.explain(failure).orElseThrow();
  }

  private String refusal(UnaryOperator<CertificateBuilder> details, String host) {
    var certificate = authority.issue(directory, "node", details);
    return refusal(client(withoutCertificate(authority)), server(files(certificate)), host);
  }

  @Test
  void endpointsThatTrustEachOtherConnect() throws SSLException {
    var server = server(files(authority.issue(directory, "node")));
    for (String host : List.of("localhost", "127.0.0.1")) {
      var handshake = Handshake.of(client(withoutCertificate(authority)), server, host);
      assertThat(handshake.client.getSession().getProtocol()).isEqualTo("TLSv1.3");
      assertThat(handshake.server.getApplicationProtocol()).isEqualTo("h2");
    }
  }

  @Test
  void expiredOrFutureCertificateIsRefused() {
    var now = Instant.now();
    assertThat(
            refusal(
                it ->
                    TestAuthority.forLoopback(it)
                        .notBefore(now.minus(Duration.ofDays(9)))
                        .notAfter(now.minus(Duration.ofDays(2))),
                "localhost"))
        .contains("'CN=node' expired at", "renew it");
    assertThat(
            refusal(
                it -> TestAuthority.forLoopback(it).notBefore(now.plus(Duration.ofHours(1))),
                "localhost"))
        .contains("is valid from", "but the clock of this machine shows");
  }

  @Test
  void certificateOfAnotherAuthorityIsRefused() {
    var server = server(files(authority.issue(directory, "node")));
    assertThat(
            refusal(client(withoutCertificate(TestAuthority.named("other"))), server, "localhost"))
        .contains("signed by 'CN=shop', which is not a CA trusted here");
  }

  /**
   * Neither the subject's CN nor reverse DNS may identify a host: the CN is free text, and the
   * owner of an IP address controls its PTR record.
   */
  @Test
  void hostIsCheckedAgainstAlternativeNamesOnly() {
    assertThat(refusal(it -> it.addSanDnsName("node-1.example"), "node-2.example"))
        .contains("is for [node-1.example], not for 'node-2.example'");
    assertThat(refusal(it -> it.subject("CN=localhost"), "localhost"))
        .contains("not for 'localhost'");
    assertThat(refusal(it -> it.subject("CN=localhost").addSanIpAddress("127.0.0.1"), "localhost"))
        .contains("not for 'localhost'");
    assertThat(refusal(it -> it.addSanDnsName("localhost"), "127.0.0.1"))
        .contains("not for '127.0.0.1'", "add 'IP:127.0.0.1' to the certificate");
  }

  @Test
  void memberIsRecognizedByTheNameInItsCertificate() throws SSLException {
    var member =
        authority.issue(
            directory, "member", it -> TestAuthority.forLoopback(it).addSanDnsName(MEMBER));
    var application = authority.issue(directory, "orders");
    var nameless = authority.issue(directory, "nameless", it -> it);
    var server =
        TlsEndpoint.ofMember(files(member), Optional.of(MEMBER), "localhost")
            .ofServer(ClientAuth.REQUIRE, TlsEndpoint.FOR_MEMBERS);
    Handshake.of(client(files(member)), server, "localhost");
    for (Issued other : List.of(application, nameless)) {
      assertThat(refusal(client(files(other)), server, "localhost"))
          .contains("is not a member's certificate: 'member.rollcall' is not among its names");
    }
    assertThat(refusal(client(withoutCertificate(authority)), server, "localhost"))
        .contains("presented no certificate");
    // A member also checks the certificates of the members that it calls.
    var caller =
        TlsEndpoint.ofMember(files(member), Optional.of(MEMBER), "localhost")
            .ofClient(TlsEndpoint.FOR_MEMBERS, warnings::add);
    assertThat(refusal(caller, server(files(application)), "localhost"))
        .contains("is not a member's certificate");
  }

  private static void replace(Issued old, Issued renewed) throws IOException {
    Files.copy(renewed.certificate(), old.certificate(), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(renewed.key(), old.key(), StandardCopyOption.REPLACE_EXISTING);
  }

  @Test
  void newFilesApplyToNewConnections() throws IOException {
    var certificate = authority.issue(directory, "node");
    var files = files(certificate);
    var endpoint = TlsEndpoint.open(files);
    var server = endpoint.ofServer(ClientAuth.OPTIONAL, TlsEndpoint.FOR_CLIENTS);
    assertThat(endpoint.refresh()).isFalse();
    var renewed = authority.issue(directory, "renewed");
    replace(certificate, renewed);
    assertThat(endpoint.refresh()).isTrue();
    var handshake = Handshake.of(client(withoutCertificate(authority)), server, "localhost");
    assertThat(handshake.client.getSession().getPeerPrincipal().getName()).isEqualTo("CN=renewed");
  }

  @Test
  void invalidFilesKeepTheLastValidOnes() throws IOException {
    var certificate = authority.issue(directory, "node");
    var endpoint = TlsEndpoint.open(files(certificate));
    var server = endpoint.ofServer(ClientAuth.OPTIONAL, TlsEndpoint.FOR_CLIENTS);
    var expired =
        authority.issue(
            directory, "expired", it -> it.notAfter(Instant.now().minus(Duration.ofHours(1))));
    var other = authority.issue(directory, "other");
    Files.copy(other.certificate(), certificate.certificate(), StandardCopyOption.REPLACE_EXISTING);
    assertThatThrownBy(endpoint::refresh).hasMessageContaining("is not the key of 'CN=other'");
    replace(certificate, expired);
    assertThatThrownBy(endpoint::refresh).hasMessageContaining("expired at");
    Files.delete(certificate.certificate());
    assertThatThrownBy(endpoint::refresh).hasMessageContaining("does not exist");
    var handshake = Handshake.of(client(withoutCertificate(authority)), server, "localhost");
    assertThat(handshake.client.getSession().getPeerPrincipal().getName()).isEqualTo("CN=node");
  }

  /** A client has no thread that reloads its files, so it reloads them before each connection. */
  @Test
  void clientTrustsTheNewAuthorityImmediately() throws IOException {
    var clientFiles = withoutCertificate(authority);
    var client = client(clientFiles);
    var next = TestAuthority.named("next");
    var server = server(files(next.issue(directory, "node"), next));
    assertThat(refusal(client, server, "localhost")).contains("not a CA trusted here");
    next.writeTo(clientFiles.authorities().orElseThrow());
    Handshake.of(client, server, "localhost");
    Files.delete(clientFiles.authorities().orElseThrow());
    Handshake.of(client, server, "localhost");
    assertThat(warnings).singleElement().asString().contains("does not exist");
  }

  /**
   * TLS skips certificate checks when it resumes a session, so a change of CA must invalidate the
   * cached sessions.
   */
  @Test
  void sessionIsNotResumedAfterItsCaIsRemoved() throws IOException {
    var next = TestAuthority.named("next");
    var files = files(authority.issue(directory, "node"));
    var endpoint = TlsEndpoint.open(files);
    var server = endpoint.ofServer(ClientAuth.REQUIRE, TlsEndpoint.FOR_CLIENTS);
    var client = client(files(authority.issue(directory, "orders")));
    Handshake.of(client, server, "localhost");
    next.writeTo(files.authorities().orElseThrow());
    assertThat(endpoint.refresh()).isTrue();
    assertThat(refusal(client, server, "localhost"))
        .contains("presented no certificate of a CA that is trusted here");
  }

  @Test
  void sessionIsNotResumedAfterItsCertificateExpires() throws SSLException {
    var server =
        TlsEndpoint.open(files(authority.issue(directory, "node")))
            .ofServer(ClientAuth.REQUIRE, TlsEndpoint.FOR_CLIENTS);
    var expiry = Instant.now().plusSeconds(3).truncatedTo(ChronoUnit.SECONDS);
    var client = client(files(authority.issue(directory, "orders", it -> it.notAfter(expiry))));
    Handshake.of(client, server, "localhost");
    while (!Instant.now().isAfter(expiry)) {
      Thread.onSpinWait();
    }
    assertThat(refusal(client, server, "localhost")).contains("'CN=orders' expired at");
  }

  @Test
  void memberNeedsTheExactName() {
    var files = files(authority.issue(directory, "node"));
    assertThatThrownBy(() -> TlsEndpoint.ofMember(files, Optional.of(MEMBER), "localhost"))
        .hasMessageContaining("does not have the name 'member.rollcall'");
  }

  @Test
  void certificateRenewalIsReportedInTime() {
    var endpoint = TlsEndpoint.open(files(authority.issue(directory, "node")));
    var now = Instant.now();
    assertThat(endpoint.warning(now.plus(Duration.ofDays(20)))).isEmpty();
    assertThat(endpoint.warning(now.plus(Duration.ofDays(27))).orElseThrow())
        .contains("'CN=node' expires at", "renewed certificate");
    assertThat(endpoint.warning(now.plus(Duration.ofDays(40))).orElseThrow())
        .contains("'CN=node' expired at");
    assertThat(endpoint.notAfter().orElseThrow()).isAfter(now.plus(Duration.ofDays(29)));
  }
}
