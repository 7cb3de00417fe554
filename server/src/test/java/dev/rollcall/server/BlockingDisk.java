package dev.rollcall.server;

import dev.rollcall.raft.log.Disk;
import java.util.concurrent.CountDownLatch;

/** Wraps real disks. Forcing data to them blocks from {@link #block} until {@link #release}. */
public final class BlockingDisk {
  private volatile CountDownLatch gate = new CountDownLatch(0);

  public void block() {
    gate = new CountDownLatch(1);
  }

  public void release() {
    gate.countDown();
  }

  public Disk wrap(Disk disk) {
    return InterceptedDisk.wrap(disk, () -> gate.await());
  }
}
