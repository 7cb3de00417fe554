package dev.rollcall.server.gateway.consul;

import dev.rollcall.server.config.HostPort;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.v1.CheckedMember;
import dev.rollcall.v1.Member;
import dev.rollcall.v1.StatusResponse;
import dev.rollcall.wire.consul.ConsulNames;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** Shows the members of a checkup as Consul's {@code /v1/operator/autopilot/health}. */
final class ServerHealth {
  /** A member that was last up to date longer ago is not healthy, as in a checkup. */
  private static final long LAG_MILLIS_MAX = 5_000;

  private ServerHealth() {}

  /**
   * Returns the response; as in Consul, its status is 429 unless all members are healthy.
   *
   * @param names returns the name of the node at an address
   */
  static HttpAnswer answer(List<CheckedMember> members, UnaryOperator<String> names) {
    List<CheckedMember> voters = members.stream().filter(it -> it.getMember().getVoter()).toList();
    long healthyVoters = voters.stream().filter(ServerHealth::isHealthy).count();
    boolean isHealthy = healthyVoters > 0 && members.stream().allMatch(ServerHealth::isHealthy);
    var json = new LinkedHashMap<String, Object>();
    json.put("Healthy", isHealthy);
    json.put("FailureTolerance", Math.max(0, healthyVoters - (voters.size() / 2 + 1)));
    json.put("Servers", members.stream().map(it -> server(it, names)).toList());
    return JsonAnswers.of(isHealthy ? 200 : 429, json);
  }

  private static boolean isHealthy(CheckedMember member) {
    StatusResponse status = member.getStatus();
    return !status.getLeaderId().isEmpty() && status.getLagMillis() <= LAG_MILLIS_MAX;
  }

  /** Leaves out what is not known of a member. */
  private static Map<String, Object> server(CheckedMember checked, UnaryOperator<String> names) {
    Member member = checked.getMember();
    ByteBuffer id = member.getNodeId().asReadOnlyByteBuffer();
    var json = new LinkedHashMap<String, Object>();
    json.put("ID", new UUID(id.getLong(), id.getLong()).toString());
    json.put("Name", names.apply(HostPort.parse(member.getPeerAddress()).host()));
    json.put("Address", member.getPeerAddress());
    json.put("SerfStatus", checked.hasStatus() ? "alive" : "failed");
    json.put("Version", ConsulNames.VERSION);
    json.put("Leader", member.getLeader());
    json.put("Healthy", isHealthy(checked));
    json.put("Voter", member.getVoter());
    if (checked.hasStatus()) {
      StatusResponse status = checked.getStatus();
      json.put("LastTerm", status.getTerm());
      json.put("LastIndex", status.getLastIndex());
      if (status.getLagMillis() != Long.MAX_VALUE) {
        json.put("LastContact", status.getLagMillis() + "ms");
      }
    }
    return json;
  }
}
