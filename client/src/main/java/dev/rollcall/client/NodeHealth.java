package dev.rollcall.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The health of a node: its machine and its own limits.
 *
 * @param started start of the process, by the clock of its machine
 * @param diskFreeBytes free space
 * @param diskTotalBytes size of the disk
 * @param diskLowBytes free space below which the node, as leader, refuses writes that add data
 * @param isDiskLow whether the node refuses writes that add data because its disk is nearly full
 * @param isMemoryLow whether the node refuses writes that add data because its memory is nearly
 *     full
 * @param forceTime average duration of the latest syncs of the log
 * @param certificateEnd earliest expiry time of the node's certificates; absent without TLS
 * @param isCertificateBad whether a certificate has expired, expires soon, or is refused by other
 *     members
 * @param lastBackup time of the last complete backup from this node since its start; absent when
 *     there was none
 * @param limits limits that all callers share, such as the number of connections
 */
public record NodeHealth(
    Instant started,
    long diskFreeBytes,
    long diskTotalBytes,
    long diskLowBytes,
    boolean isDiskLow,
    boolean isMemoryLow,
    Duration forceTime,
    Optional<Instant> certificateEnd,
    boolean isCertificateBad,
    Optional<Instant> lastBackup,
    List<LimitUse> limits) {
  /** Copies the list. */
  public NodeHealth {
    limits = List.copyOf(limits);
  }

  /**
   * A limit and its present use.
   *
   * @param name such as {@code connections}; later versions may add others
   */
  public record LimitUse(String name, long used, long max) {}
}
