package dev.rollcall.bench;

import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.access.AccessMode;
import dev.rollcall.client.access.Grant;
import dev.rollcall.client.access.Right;
import dev.rollcall.testkit.node.NodeProcess;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code bin/bench access}: the CPU cost of access control, compared with the same node without
 * access control.
 */
@Command(
    name = "access",
    mixinStandardHelpOptions = true,
    description = "CPU cost of requests with access control, relative to the same node without it.")
final class AccessCost implements Callable<Integer> {
  private static final double GOAL = 1.1;

  @Option(
      names = "--rounds",
      defaultValue = "15",
      description = "Rounds with and without access control; ${DEFAULT-VALUE}.")
  private int rounds;

  @Option(
      names = "--calls",
      defaultValue = "20000",
      description = "Calls in a round; ${DEFAULT-VALUE}.")
  private int calls;

  @Option(names = "--directory", defaultValue = "target/bench-data")
  private String directory;

  @Override
  public Integer call() throws IOException {
    try (var scratch = Scratch.below(directory);
        NodeProcess node = Bench.startNodes(scratch.directory().toAbsolutePath(), 1).getFirst();
        var client = RegistryClient.builder().endpoints(node.clientAddress()).build()) {
      String key = Files.readString(node.directory().resolve("access.key"));
      Path file = scratch.directory().resolve("admin.token");
      client.access().init(node.clientAddress(), key).writeTo(file);
      try (var admin =
          RegistryClient.builder().endpoints(node.clientAddress()).tokenFile(file).build()) {
        admin
            .access()
            .allow(
                "fleet",
                List.of(
                    new Grant(Right.REGISTER, "*", "*"), new Grant(Right.READ, "default", "*")));
        String fleet = admin.access().createToken("fleet", Optional.empty()).text();
        boolean isGoalReached =
            new RequestCosts("access", GOAL, rounds, calls)
                .compare(
                    new RequestCosts.Variant(
                        node, channelTo(node), () -> admin.access().setMode(AccessMode.OFF)),
                    new RequestCosts.Variant(
                        node,
                        withToken(fleet, channelTo(node)),
                        () -> admin.access().setMode(AccessMode.ENFORCE)));
        return isGoalReached ? 0 : 1;
      }
    }
  }

  private static Supplier<ManagedChannelBuilder<?>> channelTo(NodeProcess node) {
    return () ->
        Grpc.newChannelBuilder(
            "dns:///" + node.clientAddress(), InsecureChannelCredentials.create());
  }

  private static Supplier<ManagedChannelBuilder<?>> withToken(
      String token, Supplier<ManagedChannelBuilder<?>> connections) {
    var headers = new Metadata();
    headers.put(
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
    return () -> connections.get().intercept(MetadataUtils.newAttachHeadersInterceptor(headers));
  }
}
