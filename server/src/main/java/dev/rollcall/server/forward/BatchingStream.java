package dev.rollcall.server.forward;

import com.google.protobuf.MessageLite;
import dev.rollcall.server.api.SerialStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;

/**
 * Joins the messages that a thread sends in a row into one message, since gRPC's cost is mostly per
 * message. Keeps their order. Thread-safe; holds no lock while sending.
 *
 * @param <T> type of the messages
 */
final class BatchingStream<T extends MessageLite> {
  /** Messages are joined up to this size. A larger message is sent alone. */
  static final int BATCH_BYTES_MAX = 128 << 10;

  /** Limits the requests that wait for a thread of the leader, which counts only messages. */
  static final int BATCH_MESSAGES_MAX = 32;

  private final SerialStream<T> out;
  private final BiFunction<T, List<T>, T> join;
  private final Executor afterCurrentWork;
  // Guarded by this.
  private final List<T> batch = new ArrayList<>();
  private int batchBytes;

  /**
   * Wraps a stream.
   *
   * @param join returns one message for the first message of a batch and the others
   * @param afterCurrentWork runs a task when the sending thread has no more messages to add
   */
  BatchingStream(SerialStream<T> out, BiFunction<T, List<T>, T> join, Executor afterCurrentWork) {
    this.out = out;
    this.join = join;
    this.afterCurrentWork = afterCurrentWork;
  }

  void send(T message) {
    int bytes = message.getSerializedSize();
    boolean isFirst;
    synchronized (this) {
      isFirst = batch.isEmpty();
      if (batch.size() == BATCH_MESSAGES_MAX || batchBytes + bytes > BATCH_BYTES_MAX) {
        offerBatch();
      }
      batch.add(message);
      batchBytes += bytes;
    }
    if (isFirst) {
      afterCurrentWork.execute(this::flush);
    }
  }

  private void flush() {
    offerBatch();
    out.drain();
  }

  private synchronized void offerBatch() {
    if (batch.size() == 1) {
      out.offer(batch.getFirst());
    } else if (batch.size() > 1) {
      out.offer(join.apply(batch.getFirst(), batch.subList(1, batch.size())));
    }
    batch.clear();
    batchBytes = 0;
  }
}
