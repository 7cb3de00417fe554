package dev.rollcall.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.ErrorReason;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.PutHostRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * The rules for hosts and the descriptions of their instances. Each method returns the rule that
 * the value violates, or empty if the value is valid. Nodes check log entries with them, so no rule
 * may become stricter.
 */
public final class HostRules {
  /** Maximum number of descriptions on a host. */
  public static final int SERVICES_MAX = 4_000;

  /** Maximum total size of the descriptions on a host, since one revision may delete them all. */
  public static final int SERVICES_BYTES_MAX = 8 << 20;

  private static final int RECORD_BYTES_MAX = 256 << 10;
  private static final int NAME_BYTES_MAX = 253;
  private static final int ID_BYTES_MAX = 64;
  private static final int LEASES_MAX = 16;
  private static final int REQUEST_SERVICES_MAX = 1_000;

  /** A request must fit a message between members. */
  private static final int REQUEST_BYTES_MAX = 6 << 20;

  private HostRules() {}

  /** The rule for the name of a host. */
  public static Optional<BrokenRule> name(String name) {
    boolean isValid =
        !name.isEmpty()
            && name.getBytes(UTF_8).length <= NAME_BYTES_MAX
            && name.chars().noneMatch(c -> c == '/' || Character.isISOControl(c));
    return unless(
        isValid,
        ErrorReason.INVALID_NAME,
        "the name of a host has 1 to 253 bytes, without slashes and control characters");
  }

  /** The rules for a request, apart from its namespace. */
  public static Optional<BrokenRule> request(PutHostRequest request) {
    return host(request.getHost())
        .or(() ->
            unless(
                request.getServicesCount() <= REQUEST_SERVICES_MAX,
                "a request describes at most 1000 instances"))
        .or(() ->
            unless(
                request.getSerializedSize() <= REQUEST_BYTES_MAX,
                "a request about a host has at most 6 MiB: describe fewer instances at once"))
        .or(() ->
            request.getServicesList().stream().flatMap(it -> service(it).stream()).findFirst());
  }

  private static Optional<BrokenRule> host(Host host) {
    List<Long> leases = host.getLeaseIdsList();
    boolean areLeasesValid =
        !leases.isEmpty()
            && leases.size() <= LEASES_MAX
            && leases.stream().filter(id -> id > 0).distinct().count() == leases.size();
    return name(host.getName())
        .or(() -> InstanceRules.text("the address of a host", host.getAddress(), NAME_BYTES_MAX))
        .or(() -> InstanceRules.text("the id of a host", host.getId(), ID_BYTES_MAX))
        .or(() -> unless(areLeasesValid, "a host needs 1 to 16 different leases"))
        .or(() -> checks(host.getChecksList()))
        .or(() -> size("host", host));
  }

  /** The rules for the description of an instance. */
  public static Optional<BrokenRule> service(ConsulService service) {
    boolean hasNames = !service.getId().isEmpty() && !service.getName().isEmpty();
    return unless(hasNames, "a service needs a name and an id")
        .or(() -> InstanceRules.weight(service.getPassingWeight()))
        .or(() -> InstanceRules.weight(service.getWarningWeight()))
        .or(() -> checks(service.getChecksList()))
        .or(() -> size("service", service));
  }

  private static Optional<BrokenRule> checks(List<HealthCheck> checks) {
    // Texts that differ only in unpaired surrogates are equal in the log.
    var ids = new HashSet<ByteString>();
    return unless(
        checks.stream().allMatch(check -> !check.getId().isEmpty() && ids.add(check.getIdBytes())),
        "each check needs an id of its own");
  }

  private static Optional<BrokenRule> size(String what, MessageLite message) {
    return unless(
        message.getSerializedSize() <= RECORD_BYTES_MAX,
        ErrorReason.RECORD_TOO_LARGE,
        "a " + what + " has at most 256 KiB, with its checks");
  }

  private static Optional<BrokenRule> unless(boolean isValid, String message) {
    return unless(isValid, ErrorReason.INVALID_REQUEST, message);
  }

  private static Optional<BrokenRule> unless(boolean isValid, ErrorReason reason, String message) {
    return isValid ? Optional.empty() : Optional.of(new BrokenRule(reason, message));
  }
}
