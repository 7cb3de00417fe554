package dev.rollcall.client;

import java.util.List;
import java.util.Optional;

/**
 * The result of a cluster checkup, which one node makes: findings with advice.
 *
 * @param members in order of their ids
 * @param findings the worst first
 */
public record ClusterCheckup(List<CheckedMember> members, List<Finding> findings) {
  /** Copies the lists. */
  public ClusterCheckup {
    members = List.copyOf(members);
    findings = List.copyOf(findings);
  }

  /**
   * A member with its status.
   *
   * @param status absent when the member did not answer the node that made the checkup
   */
  public record CheckedMember(Member member, Optional<NodeStatus> status) {}

  /** The severity of a finding. */
  public enum Severity {
    /** The check found no fault. */
    OK,
    /** Nothing is wrong, but something could be improved or was not checked. */
    NOTE,
    /** A failure is likely, or already affects some callers. */
    WARNING,
    /** A failure that affects callers now. */
    PROBLEM
  }

  /**
   * The result of one check.
   *
   * @param code identifies the fault, such as {@code member-down}; later versions may add codes
   * @param found the finding, as a sentence without a full stop
   * @param advice what to do, as a sentence without a full stop; empty when no action is needed
   * @param memberAddress client address of the affected member; empty when no single member is
   *     affected
   */
  public record Finding(
      Severity severity, String code, String found, String advice, String memberAddress) {}

  /**
   * Returns whether there is a leader, even if it did not answer the node that made the checkup.
   */
  public boolean hasLeader() {
    return findings.stream()
        .noneMatch(each -> each.code().equals("no-leader") && each.severity() != Severity.OK);
  }
}
