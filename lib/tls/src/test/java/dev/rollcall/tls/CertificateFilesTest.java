package dev.rollcall.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.testkit.tls.TestAuthority;
import dev.rollcall.testkit.tls.TestAuthority.Issued;
import io.netty.handler.ssl.ClientAuth;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.CertificateBuilder.ExtendedKeyUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests reloading of certificate files in the layouts that different tools produce. The CA has an
 * intermediate CA.
 */
class CertificateFilesTest {
  private final TestAuthority root = TestAuthority.named("root");
  private final TestAuthority intermediate = root.intermediate("intermediate");

  @TempDir private Path directory;
  private TlsFiles files;
  private String node;
  private String rootPem;
  private String intermediatePem;

  @BeforeEach
  void issue() throws IOException {
    Issued issued = intermediate.issue(directory, "node");
    Path ca = root.writeTo(directory.resolve("ca.pem"));
    files =
        new TlsFiles(Optional.of(issued.certificate()), Optional.of(issued.key()), Optional.of(ca));
    rootPem = Files.readString(ca);
    intermediatePem = Files.readString(intermediate.writeTo(directory.resolve("intermediate.pem")));
    node = Files.readString(issued.certificate()).replace(intermediatePem, "").strip() + "\n";
  }

  /** Returns the certificate for a letter of {@link #certificatesMayBeInAnyOrder}. */
  private String pem(char letter) {
    return switch (letter) {
      case 'n' -> node;
      case 'i' -> intermediatePem + "\n";
      case 'r' -> rootPem + "\n";
      default -> otherAuthority();
    };
  }

  private String otherAuthority() {
    try {
      return Files.readString(TestAuthority.named("other").writeTo(directory.resolve("other")));
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private void write(String letters) throws IOException {
    var text = new StringBuilder();
    letters.chars().forEach(letter -> text.append(pem((char) letter)).append('\n'));
    Files.writeString(files.certificate().orElseThrow(), text);
  }

  /** Connects to a server with this configuration. */
  private void assertClientConnects(TlsEndpoint endpoint) throws IOException {
    var clientFiles = new TlsFiles(Optional.empty(), Optional.empty(), files.authorities());
    var handshake =
        Handshake.of(
            TlsEndpoint.open(clientFiles).ofClient(TlsEndpoint.FOR_CLIENTS),
            endpoint.ofServer(ClientAuth.OPTIONAL, TlsEndpoint.FOR_CLIENTS),
            "localhost");
    assertThat(handshake.client.getSession().getPeerPrincipal().getName()).isEqualTo("CN=node");
  }

  /**
   * n: the node's certificate; i: that of the intermediate CA; r: that of the root; o: another CA.
   */
  @ParameterizedTest
  @ValueSource(strings = {"ni", "nir", "nri", "nii", "in", "rin", "irn", "niro", "onir", "nni"})
  void certificatesMayBeInAnyOrder(String letters) throws IOException {
    write("ni");
    var renewed = TlsEndpoint.ofPort(files, "localhost");
    write(letters);
    renewed.refresh();
    assertClientConnects(renewed);
    assertThat(renewed.warning(Instant.now())).isEmpty();
    assertClientConnects(TlsEndpoint.ofMember(files, Optional.empty(), "localhost"));
  }

  @Test
  void fileWithoutTheIntermediateCertificateIsNotLoaded() throws IOException {
    write("ni");
    for (TlsEndpoint endpoint :
        List.of(
            TlsEndpoint.ofPort(files, "localhost"),
            TlsEndpoint.ofMember(files, Optional.empty(), "localhost"))) {
      write("n");
      assertThatThrownBy(endpoint::refresh).hasMessageContaining("is signed by 'CN=intermediate'");
      assertClientConnects(endpoint);
      assertThat(endpoint.warning(Instant.now())).isEmpty();
      write("ni");
    }
    write("n");
    assertThat(TlsEndpoint.ofPort(files, "localhost").warning(Instant.now()).orElseThrow())
        .contains("'CN=node' is signed by 'CN=intermediate'", "append it");
    assertThat(
            TlsEndpoint.ofMember(files, Optional.empty(), "localhost")
                .warning(Instant.now())
                .orElseThrow())
        .contains("'CN=intermediate', which is not a CA trusted here");

    write("ni");
    var withoutAuthorities = new TlsFiles(files.certificate(), files.key(), Optional.empty());
    assertThat(
            TlsEndpoint.ofPort(withoutAuthorities, "localhost")
                .warning(Instant.now())
                .orElseThrow())
        .contains("'CN=intermediate' is signed by 'CN=root'");
  }

  @Test
  void serverCertificateIsRefusedForAMember() {
    var issued =
        root.issue(
            directory,
            "server",
            it ->
                TestAuthority.forLoopback(it)
                    .addExtendedKeyUsage(ExtendedKeyUsage.PKIX_KP_SERVER_AUTH));
    var serverFiles =
        new TlsFiles(
            Optional.of(issued.certificate()), Optional.of(issued.key()), files.authorities());
    assertThat(TlsEndpoint.ofPort(serverFiles, "localhost").warning(Instant.now())).isEmpty();
    assertThat(
            TlsEndpoint.ofMember(serverFiles, Optional.empty(), "localhost")
                .warning(Instant.now())
                .orElseThrow())
        .contains("request a certificate for both servers and clients");
  }

  /** The JDK checks such a key only when it signs for a connection. */
  @Test
  void shortKeyIsRefused() throws Exception {
    var generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(512);
    KeyPair pair = generator.generateKeyPair();
    var authority =
        new CertificateBuilder()
            .subject("CN=old")
            .setIsCertificateAuthority(true)
            .buildSelfSigned();
    var issued =
        new CertificateBuilder()
            .subject("CN=short")
            .publicKey(pair.getPublic())
            .buildIssuedBy(authority);
    String key = Base64.getMimeEncoder().encodeToString(pair.getPrivate().getEncoded());
    Path file = directory.resolve("short.pem");
    Files.writeString(
        file,
        "%s%n-----BEGIN PRIVATE KEY-----%n%s%n-----END PRIVATE KEY-----%n"
            .formatted(issued.getCertificatePEM(), key));
    var shortKeyFiles = new TlsFiles(Optional.of(file), Optional.empty(), Optional.empty());
    assertThatThrownBy(() -> TlsEndpoint.open(shortKeyFiles))
        .hasMessageContaining("TLS cannot use 'CN=short' in " + file);
  }
}
