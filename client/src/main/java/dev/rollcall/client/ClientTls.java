package dev.rollcall.client;

import dev.rollcall.tls.TlsEndpoint;
import dev.rollcall.tls.TlsFiles;
import io.netty.handler.ssl.SslContext;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * TLS to the nodes. Files are PEM, and are read again for each new connection, so certificates and
 * CAs can be replaced while the program runs. When the new files cannot be used, the last good ones
 * stay in use and a warning is logged.
 */
public final class ClientTls {
  private static final System.Logger LOG = System.getLogger("dev.rollcall.client");

  private final TlsFiles files;
  private final Optional<Supplier<SSLContext>> contexts;

  private ClientTls(TlsFiles files) {
    this.files = files;
    contexts = Optional.empty();
  }

  private ClientTls(Supplier<SSLContext> contexts) {
    files = TlsFiles.NONE;
    this.contexts = Optional.of(contexts);
  }

  /**
   * Uses the trusted CAs and the client certificate of the application's own SSL context, for
   * example one from a framework.
   *
   * @param contexts called for each new connection; must not block
   */
  public static ClientTls of(Supplier<SSLContext> contexts) {
    return new ClientTls(contexts);
  }

  /** Trusts the CAs that Java trusts. */
  public static ClientTls usual() {
    return new ClientTls(TlsFiles.NONE);
  }

  /** Trusts the CAs in this file. */
  public static ClientTls trusting(Path authorities) {
    return new ClientTls(
        new TlsFiles(Optional.empty(), Optional.empty(), Optional.of(authorities)));
  }

  /**
   * Presents a client certificate to the nodes.
   *
   * @param key the file with the private key; may be the certificate's file
   * @throws IllegalStateException when an SSL context provides the certificate
   */
  public ClientTls showing(Path certificate, Path key) {
    if (contexts.isPresent()) {
      throw new IllegalStateException("the SSL context provides the certificate");
    }
    return new ClientTls(
        new TlsFiles(Optional.of(certificate), Optional.of(key), files.authorities()));
  }

  /**
   * Reads the files.
   *
   * @throws IllegalArgumentException when the files cannot be used
   */
  SslContext open() {
    if (contexts.isPresent()) {
      return TlsEndpoint.ofClient(contexts.get(), TlsEndpoint.FOR_CLIENTS);
    }
    return TlsEndpoint.open(files)
        .ofClient(
            TlsEndpoint.FOR_CLIENTS,
            problem ->
                LOG.log(Level.WARNING, "TLS continues with the last valid files: " + problem));
  }
}
