package dev.rollcall.server.gateway.xds;

import com.google.protobuf.Any;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import dev.rollcall.server.request.Refused;
import dev.rollcall.store.instance.Endpoint;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.v1.ErrorReason;
import io.envoyproxy.envoy.config.cluster.v3.Cluster.TransportSocketMatch;
import io.envoyproxy.envoy.config.core.v3.DataSource;
import io.envoyproxy.envoy.config.core.v3.Metadata;
import io.envoyproxy.envoy.config.core.v3.TransportSocket;
import io.envoyproxy.envoy.extensions.transport_sockets.tls.v3.CertificateValidationContext;
import io.envoyproxy.envoy.extensions.transport_sockets.tls.v3.SubjectAltNameMatcher;
import io.envoyproxy.envoy.extensions.transport_sockets.tls.v3.TlsCertificate;
import io.envoyproxy.envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext;
import io.envoyproxy.envoy.type.matcher.v3.StringMatcher;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The settings with which an Envoy calls instances that use TLS. The Envoy states them in the
 * metadata of its node, since the files are on its host. A missing file is an empty string.
 *
 * @param serverName the name that certificates must contain, with placeholders for the service
 */
record InstanceTls(String caFile, String certificateFile, String keyFile, String serverName) {
  private static final String SERVICE = "{service}";
  private static final String NAMESPACE = "{namespace}";

  /** The settings of an Envoy that states none. */
  static final InstanceTls NONE = new InstanceTls("", "", "", SERVICE);

  private static final Struct USES_TLS =
      Struct.newBuilder().putFields("tls", Value.newBuilder().setBoolValue(true).build()).build();

  /** The metadata of an endpoint with TLS, by which Envoy selects the {@link #socket}. */
  static final Metadata MARK =
      Metadata.newBuilder().putFilterMetadata("envoy.transport_socket_match", USES_TLS).build();

  private static final String SECTION = "rollcall";
  private static final String CA = "ca_file";
  private static final String CERTIFICATE = "certificate_file";
  private static final String KEY = "private_key_file";
  private static final String NAME = "server_name";
  private static final List<String> SETTINGS = List.of(CA, CERTIFICATE, KEY, NAME);
  private static final Set<String> SECURE_PROTOCOLS = Set.of("https", "grpcs");
  private static final Pattern NAME_CHARACTERS = Pattern.compile("[\\w.-]*");

  /** Every cluster repeats the settings. */
  private static final int SETTING_BYTES_MAX = 255;

  /** Envoy rejects a longer name for SNI. */
  private static final int SNI_BYTES_MAX = 255;

  /**
   * Reads the metadata of a node.
   *
   * @throws Refused if a setting is unknown or invalid
   */
  static InstanceTls of(Struct metadata) {
    Value section = metadata.getFieldsMap().get(SECTION);
    if (section == null) {
      return NONE;
    }
    Struct settings = section.getStructValue();
    require(
        section.hasStructValue() && SETTINGS.containsAll(settings.getFieldsMap().keySet()),
        "must be a map with no other keys than " + String.join(", ", SETTINGS));
    var tls =
        new InstanceTls(
            text(settings, CA, ""),
            text(settings, CERTIFICATE, ""),
            text(settings, KEY, ""),
            text(settings, NAME, SERVICE));
    require(
        tls.certificateFile.isEmpty() == tls.keyFile.isEmpty(),
        "needs both %s and %s, or neither".formatted(CERTIFICATE, KEY));
    require(
        NAME_CHARACTERS.matcher(tls.serverName("", "")).matches(),
        "needs a host name as %s, which may contain %s and %s".formatted(NAME, SERVICE, NAMESPACE));
    require(tls.hasCa(), "needs %s, to verify the certificates of instances".formatted(CA));
    return tls;
  }

  private static String text(Struct settings, String key, String defaultText) {
    Value value = settings.getFieldsMap().get(key);
    if (value == null) {
      return defaultText;
    }
    int bytes = value.getStringValueBytes().size();
    require(
        bytes > 0 && bytes <= SETTING_BYTES_MAX,
        "needs a text of 1 to %d bytes as %s".formatted(SETTING_BYTES_MAX, key));
    return value.getStringValue();
  }

  private static void require(boolean isValid, String rule) {
    if (!isValid) {
      throw new Refused(
          ErrorReason.INVALID_REQUEST, "node.metadata.%s %s".formatted(SECTION, rule));
    }
  }

  /** Returns whether callers of an endpoint must use TLS. */
  static boolean isUsedBy(Endpoint endpoint) {
    return endpoint.tls()
        || SECURE_PROTOCOLS.contains(endpoint.protocol().toLowerCase(Locale.ROOT));
  }

  /** Returns whether the Envoy can verify certificates. */
  boolean hasCa() {
    return !caFile.isEmpty();
  }

  /**
   * Returns the socket for the endpoints with the {@link #MARK}; the others use plain text. An
   * Envoy without settings gets none: it may be a TCP proxy that passes on the TLS of its callers.
   */
  Optional<TransportSocketMatch> socket(ServiceKey service) {
    return hasCa() ? Optional.of(verifyingSocket(service)) : Optional.empty();
  }

  private TransportSocketMatch verifyingSocket(ServiceKey service) {
    String name = serverName(service.foldedName(), service.foldedNamespace());
    var tls = UpstreamTlsContext.newBuilder();
    if (name.length() <= SNI_BYTES_MAX) {
      tls.setSni(name);
    }
    tls.getCommonTlsContextBuilder().setValidationContext(validation(name));
    if (!certificateFile.isEmpty()) {
      tls.getCommonTlsContextBuilder()
          .addTlsCertificates(
              TlsCertificate.newBuilder()
                  .setCertificateChain(file(certificateFile))
                  .setPrivateKey(file(keyFile)));
    }
    return TransportSocketMatch.newBuilder()
        .setName("tls")
        .setMatch(USES_TLS)
        .setTransportSocket(
            TransportSocket.newBuilder()
                .setName("envoy.transport_sockets.tls")
                .setTypedConfig(Any.pack(tls.build())))
        .build();
  }

  private String serverName(String service, String namespace) {
    return serverName.replace(SERVICE, service).replace(NAMESPACE, namespace);
  }

  private CertificateValidationContext validation(String name) {
    return CertificateValidationContext.newBuilder()
        .setTrustedCa(file(caFile))
        .addMatchTypedSubjectAltNames(
            SubjectAltNameMatcher.newBuilder()
                .setSanType(SubjectAltNameMatcher.SanType.DNS)
                .setMatcher(StringMatcher.newBuilder().setExact(name)))
        .build();
  }

  private static DataSource file(String name) {
    return DataSource.newBuilder().setFilename(name).build();
  }
}
