package dev.rollcall.interop.xds;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Calls services that it finds by {@code xds:///}: first each one once, which may take minutes, and
 * then at a fixed rate. Arguments: the number of calls per second to each service, and the
 * services. {@code GRPC_XDS_BOOTSTRAP_CONFIG} contains the nodes.
 *
 * <p>Prints {@code SERVICE START TOOK STATUS RESPONSE} for each call: the start in milliseconds
 * since 1970, the duration in milliseconds, and the name of the status. SIGTERM stops it once all
 * calls have ended.
 */
public final class Application {
  private static final Duration FIRST_MAX = Duration.ofMinutes(2);
  private static final Duration CALL_MAX = Duration.ofSeconds(30);

  /** With so many open calls to a service, the rate falls to what the machine can do. */
  private static final int OPEN_MAX = 8;

  private static final MethodDescriptor<String, String> ASK =
      MethodDescriptor.newBuilder(new Text(), new Text())
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName("application.Service/Request")
          .build();

  private Application() {}

  /** Runs the program. */
  public static void main(String[] arguments) {
    long periodNanos = Duration.ofSeconds(1).toNanos() / Integer.parseInt(arguments[0]);
    var pace = Executors.newSingleThreadScheduledExecutor();
    var calls = Executors.newVirtualThreadPerTaskExecutor();
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> {
              pace.close();
              calls.close();
            }));
    for (String service : List.of(arguments).subList(1, arguments.length)) {
      ManagedChannel channel =
          Grpc.newChannelBuilder("xds:///" + service, InsecureChannelCredentials.create()).build();
      call(channel, service, FIRST_MAX);
      var slots = new Semaphore(OPEN_MAX);
      pace.scheduleAtFixedRate(
          () -> {
            if (slots.tryAcquire()) {
              calls.execute(() -> {
                call(channel, service, CALL_MAX);
                slots.release();
              });
            }
          },
          0,
          periodNanos,
          TimeUnit.NANOSECONDS);
    }
  }

  private static void call(ManagedChannel channel, String service, Duration patience) {
    long start = System.currentTimeMillis();
    String said;
    try {
      var options = CallOptions.DEFAULT.withDeadlineAfter(patience);
      said = "OK " + ClientCalls.blockingUnaryCall(channel, ASK, options, "who");
    } catch (StatusRuntimeException e) {
      Status status = e.getStatus();
      said = status.getCode() + " " + ("" + status.getDescription()).replaceAll("\\s+", " ");
    }
    System.out.printf("%s %d %d %s%n", service, start, System.currentTimeMillis() - start, said);
  }

  private static final class Text implements MethodDescriptor.Marshaller<String> {
    @Override
    public InputStream stream(String text) {
      return new ByteArrayInputStream(text.getBytes(UTF_8));
    }

    @Override
    public String parse(InputStream stream) {
      try {
        return new String(stream.readAllBytes(), UTF_8);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
