package dev.rollcall.tls;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/**
 * The TLS configuration of a client or a server, from files that can be reloaded. New connections
 * use the latest contents; open connections continue. Thread-safe.
 */
public final class TlsEndpoint {
  /** The TLS versions for connections between clients and nodes. */
  public static final List<String> FOR_CLIENTS = List.of("TLSv1.3", "TLSv1.2");

  /** The TLS versions for connections between members. */
  public static final List<String> FOR_MEMBERS = List.of("TLSv1.3");

  /** A warning is logged when less than this share of a certificate's lifetime remains. */
  private static final double REMAINING_SHARE_MIN = 0.2;

  /**
   * The lifetime of TLS sessions. Resumed sessions are not checked again, and could outlive the
   * certificate; a full handshake costs little more.
   */
  private static final int SESSION_SECONDS_MAX = 1;

  private static final ApplicationProtocolConfig HTTP_2 =
      new ApplicationProtocolConfig(
          ApplicationProtocolConfig.Protocol.ALPN,
          ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
          ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
          ApplicationProtocolNames.HTTP_2);

  private final TlsFiles files;
  private final Optional<String> requiredName;

  /** Returns why peers will refuse this program's certificate; empty if they will accept it. */
  private final Function<TlsMaterial, Optional<String>> ownCertificateCheck;

  private volatile TlsMaterial material;
  private volatile Optional<String> refusal;

  private TlsEndpoint(
      TlsFiles files,
      Optional<String> requiredName,
      Function<TlsMaterial, Optional<String>> ownCertificateCheck) {
    this.files = files;
    this.requiredName = requiredName;
    this.ownCertificateCheck = ownCertificateCheck;
    material = read(Optional.empty());
    refusal = ownCertificateCheck.apply(material);
  }

  private TlsMaterial read(Optional<TlsMaterial> last) {
    var read = TlsMaterial.read(files, last);
    Optional<X509Certificate> certificate = read.certificate();
    if (requiredName.isPresent()
        && certificate.isPresent()
        && !Certificates.names(certificate.get()).contains(requiredName.get())) {
      throw new TlsFailure(
          "%s in %s does not have the name '%s', which members' certificates must have"
              .formatted(
                  Certificates.name(certificate.get()),
                  files.certificate().orElseThrow(),
                  requiredName.get()),
          "request a certificate with that name too");
    }
    return read;
  }

  /** Returns whether both configurations trust a common CA. */
  public boolean sharesAuthorityWith(TlsEndpoint other) {
    return !Collections.disjoint(material.authorities(), other.material.authorities());
  }

  /**
   * Reads the files of a client.
   *
   * @throws TlsFailure when the files cannot be used
   */
  public static TlsEndpoint open(TlsFiles files) {
    return new TlsEndpoint(files, Optional.empty(), it -> Optional.empty());
  }

  /**
   * Reads the files of a server to which clients connect.
   *
   * @param host host name or address that clients use
   * @throws TlsFailure when the files cannot be used
   */
  public static TlsEndpoint ofPort(TlsFiles files, String host) {
    return new TlsEndpoint(
        files, Optional.empty(), it -> OwnCertificateCheck.refusalByClients(it, host));
  }

  /**
   * Reads the files of a member, for connections to and from other members.
   *
   * @param name alternative name that each member's certificate must have; needed if the CA also
   *     signs certificates of other programs
   * @param host host name or address that the other members use
   * @throws TlsFailure when the files cannot be used
   */
  public static TlsEndpoint ofMember(TlsFiles files, Optional<String> name, String host) {
    return new TlsEndpoint(files, name, it -> OwnCertificateCheck.refusalByMembers(it, host));
  }

  /**
   * Reloads the files, for new connections.
   *
   * @return whether the files have changed
   * @throws TlsFailure when the new files cannot be used, or peers would refuse the new certificate
   *     but accept the present one; the present files then stay in use
   */
  public boolean refresh() {
    var read = read(Optional.of(material));
    if (read.isSameAs(material)) {
      return false;
    }
    var now = Instant.now();
    Optional<String> newRefusal =
        expires(read).isBefore(now)
            ? Optional.of("the certificate expired at %s; renew it".formatted(expires(read)))
            : ownCertificateCheck.apply(read);
    if (newRefusal.isPresent() && refusal.isEmpty() && expires(material).isAfter(now)) {
      throw new TlsFailure(
          "peers would refuse %s: %s"
              .formatted(files.certificate().orElseThrow(), newRefusal.get()),
          "correct the file, or restart this program to use it anyway");
    }
    material = read;
    refusal = newRefusal;
    return true;
  }

  private static Instant expires(TlsMaterial material) {
    return material.notAfter().orElse(Instant.MAX);
  }

  /** Returns when the own certificate expires; empty if there is no certificate. */
  public Optional<Instant> notAfter() {
    return material.notAfter();
  }

  /**
   * Describes the configuration in use, with the beginning of the certificate's SHA-256
   * fingerprint.
   */
  public String summary() {
    String certificate =
        material
            .certificate()
            .map(own ->
                "%s (%s), valid until %s"
                    .formatted(
                        Certificates.name(own), Certificates.fingerprint(own), expires(material)))
            .orElse("no certificate");
    return "%s; trusted CAs %s"
        .formatted(
            certificate, material.authorities().stream().map(Certificates::fingerprint).toList());
  }

  /**
   * Returns a warning if the own certificate has expired or expires soon, or if peers will refuse
   * it.
   */
  public Optional<String> warning(Instant now) {
    return expiryWarning(now).or(() -> refusal);
  }

  private Optional<String> expiryWarning(Instant now) {
    return material
        .certificate()
        .filter(own -> {
          var left = Duration.between(now, own.getNotAfter().toInstant());
          var all = Duration.between(own.getNotBefore().toInstant(), own.getNotAfter().toInstant());
          return left.toMillis() < REMAINING_SHARE_MIN * all.toMillis();
        })
        .map(own ->
            "%s %s at %s; put a renewed certificate into %s (no restart needed)"
                .formatted(
                    Certificates.name(own),
                    expires(material).isAfter(now) ? "expires" : "expired",
                    expires(material),
                    files.certificate().orElseThrow()));
  }

  /**
   * Creates an SSL context for a gRPC server from this endpoint's files.
   *
   * @param clientAuth whether clients need a certificate
   * @param versions the TLS versions to allow
   */
  public SslContext ofServer(ClientAuth clientAuth, List<String> versions) {
    return new ReloadingTls(
        reloading(tls -> grpc(builderOfServer(tls).clientAuth(clientAuth), tls, versions)));
  }

  private static SslContextBuilder builderOfServer(TlsMaterial tls) {
    return SslContextBuilder.forServer(tls.keyManagers()[0]);
  }

  /**
   * Creates an SSL context for a gRPC client from this endpoint's files.
   *
   * @param versions the TLS versions to allow
   */
  public SslContext ofClient(List<String> versions) {
    return new ReloadingTls(reloading(tls -> grpc(builderOfClient(tls), tls, versions)));
  }

  /**
   * Returns an SSL context of a gRPC client that reloads the files before each connection.
   *
   * @param versions the TLS versions to allow
   * @param warnings receives a warning when the files cannot be used; the last valid ones then stay
   *     in use
   */
  public SslContext ofClient(List<String> versions, Consumer<String> warnings) {
    Supplier<SslContext> current = reloading(tls -> grpc(builderOfClient(tls), tls, versions));
    return new ReloadingTls(() -> {
      try {
        refresh();
      } catch (TlsFailure e) {
        warnings.accept(String.valueOf(e.getMessage()));
      }
      return current.get();
    });
  }

  /**
   * Returns an SSL context of a gRPC client that uses the application's SSL contexts.
   *
   * @param contexts returns the context for each new connection
   * @param versions the TLS versions to allow
   */
  public static SslContext ofClient(Supplier<SSLContext> contexts, List<String> versions) {
    return new ReloadingTls(() ->
        new JdkSslContext(
            contexts.get(),
            true,
            null, // the default ciphers
            IdentityCipherSuiteFilter.INSTANCE,
            HTTP_2,
            ClientAuth.NONE,
            versions.toArray(String[]::new),
            false));
  }

  private static SslContextBuilder builderOfClient(TlsMaterial tls) {
    var builder = SslContextBuilder.forClient();
    return tls.own().isPresent() ? builder.keyManager(tls.keyManagers()[0]) : builder;
  }

  private SslContext grpc(SslContextBuilder builder, TlsMaterial tls, List<String> versions) {
    try {
      return GrpcSslContexts.configure(builder, SslProvider.JDK)
          .protocols(versions)
          .trustManager(tls.trustManager(requiredName))
          .sessionTimeout(SESSION_SECONDS_MAX)
          .build();
    } catch (SSLException e) {
      throw new IllegalStateException("the JDK cannot create a TLS context", e);
    }
  }

  /**
   * Returns a supplier of JDK SSL contexts for other protocols than gRPC, such as HTTP. Call the
   * supplier for each new connection, so that it uses the latest files.
   */
  public Supplier<SSLContext> jdk() {
    return reloading(tls -> {
      try {
        var context = SSLContext.getInstance("TLS");
        context.init(tls.keyManagers(), new TrustManager[] {tls.trustManager(requiredName)}, null);
        context.getServerSessionContext().setSessionTimeout(SESSION_SECONDS_MAX);
        return context;
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("the JDK cannot create a TLS context", e);
      }
    });
  }

  private record Cached<T>(TlsMaterial material, T context) {}

  /**
   * Returns a supplier that creates a new context when the files have changed. An old context would
   * still resume sessions whose certificates are no longer trusted.
   */
  private <T> Supplier<T> reloading(Function<TlsMaterial, T> create) {
    return new Supplier<>() {
      private volatile Cached<T> cached = new Cached<>(material, create.apply(material));

      @Override
      public T get() {
        var current = material;
        var latest = cached;
        if (!latest.material().isSameAs(current)) {
          latest = new Cached<>(current, create.apply(current));
          cached = latest;
        }
        return latest.context();
      }
    };
  }
}
