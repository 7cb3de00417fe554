package dev.rollcall.chaos.outage;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.Code;
import com.google.rpc.RetryInfo;
import com.google.rpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Headers;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The responses of one call of a {@link GrpcSocket}. One thread adds them, another reads them. */
final class GrpcResponses {
  /** The flag for compression and the length, before each message. */
  private static final int PREFIX_BYTES = 1 + Integer.BYTES;

  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private final ByteBuf unread = Unpooled.buffer(0);

  /** Decides what a message means. */
  interface Reader {
    Reply read(byte[] message) throws InvalidProtocolBufferException;
  }

  /** A message, or the end of the call. */
  private interface Event {
    Reply reply(Reader reader) throws InvalidProtocolBufferException;
  }

  /** Waits for the next message, or for the status of a call that ends without one. */
  Reply next(long seconds, Reader reader) {
    try {
      Event event = events.poll(seconds, TimeUnit.SECONDS);
      return event == null ? new Reply.Failed("no response") : event.reply(reader);
    } catch (InvalidProtocolBufferException e) {
      return new Reply.Failed(e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Reply.Failed(e.toString());
    }
  }

  /** Adds the payload of a DATA frame, which may contain any part of any number of messages. */
  void add(ByteBuf payload) {
    unread.writeBytes(payload);
    while (unread.readableBytes() >= PREFIX_BYTES
        && unread.readableBytes() >= PREFIX_BYTES + unread.getInt(1)) {
      byte[] message = new byte[unread.getInt(1)];
      unread.skipBytes(PREFIX_BYTES).readBytes(message).discardReadBytes();
      events.add(reader -> reader.read(message));
    }
  }

  void end(Http2Headers trailers) {
    events.add(reader -> replyOf(trailers));
  }

  void fail(String cause) {
    events.add(reader -> new Reply.Failed(cause));
  }

  private static Reply replyOf(Http2Headers trailers) throws InvalidProtocolBufferException {
    int code = trailers.getInt("grpc-status", Code.UNKNOWN_VALUE);
    if (code != Code.RESOURCE_EXHAUSTED_VALUE) {
      return new Reply.Failed(Code.forNumber(code) + ": " + trailers.get("grpc-message"));
    }
    String details = Objects.toString(trailers.get("grpc-status-details-bin"), "");
    for (Any detail : Status.parseFrom(Base64.getDecoder().decode(details)).getDetailsList()) {
      if (detail.is(RetryInfo.class)) {
        var delay = detail.unpack(RetryInfo.class).getRetryDelay();
        return new Reply.Refused(Duration.ofSeconds(delay.getSeconds(), delay.getNanos()));
      }
    }
    return new Reply.Refused(Duration.ZERO);
  }
}
