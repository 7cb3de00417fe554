package dev.rollcall.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.rollcall.storage.v1.CommandRecord;
import dev.rollcall.store.access.AccessEdit;
import dev.rollcall.store.access.AccessMode;
import dev.rollcall.store.access.AccessToken;
import dev.rollcall.store.access.Grant;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.codec.CommandCodec;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Command.LeaseChoice;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.instance.Endpoint;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.Lifecycle;
import dev.rollcall.store.instance.LoadBalancing;
import dev.rollcall.store.instance.Locality;
import dev.rollcall.store.instance.ServiceSpec;
import dev.rollcall.store.instance.Status;
import dev.rollcall.store.kv.Compare;
import dev.rollcall.store.kv.KeyOperation;
import dev.rollcall.v1.CheckStatus;
import dev.rollcall.v1.RemoveHostRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The log entries of all commands, with every field set. */
class CommandBytesTest {
  /** Fields of requests that are stored beside the command. */
  private static final Set<String> SESSION_FIELDS =
      Set.of("session_id", "sequence", "lowest_unacknowledged", "write_id");

  private static final InstanceKey KEY = Instances.key("shop/pay/i-1");
  private static final ByteString VALUE = ByteString.copyFromUtf8("v");

  private static final Instance INSTANCE =
      Instance.builder(KEY, 7)
          .endpoints(List.of(new Endpoint("http", "h2c", "10.0.0.1", 8080, true)))
          .locality(new Locality("eu", "eu-1", "rack-2"))
          .weight(50)
          .version("1.2")
          .tags(List.of("canary"))
          .metadata(Map.of("team", "a"))
          .status(Status.STARTING)
          .build();
  private static final AccessToken TOKEN =
      new AccessToken("t", ByteString.copyFrom(new byte[32]), "ann", 5_000);

  private static final List<Command> COMMANDS =
      List.of(
          new Command.Register(List.of(INSTANCE), new LeaseChoice.NewLease(5_000)),
          new Command.Register(
              List.of(Instances.instance("pay/i-2", 1)), new LeaseChoice.ExistingLease(9)),
          new Command.Update(
              KEY,
              7,
              4,
              Optional.of(Status.DOWN),
              OptionalInt.of(0),
              Optional.of(new TreeMap<>(Map.of("k", "v"))),
              Optional.of(List.of("t"))),
          new Command.Deregister(KEY, 7),
          new Command.ExpireLeases(List.of(1L, 300L)),
          new Command.GrantLease("shop", 5_000),
          new Command.RevokeLease(9),
          new Command.SetLifecycle(KEY, 7, Lifecycle.DRAINING, 5_000),
          new Command.SetOverride(KEY, Status.DOWN, "ann", "why", 5_000),
          new Command.ClearOverride(KEY),
          new Command.PutServiceSpec(
              new ServiceSpec(
                  KEY.service(),
                  new TreeMap<>(Map.of("team", "a")),
                  5_000,
                  2,
                  LoadBalancing.RANDOM,
                  new TreeMap<>(Map.of("heavy", "weight > 5"))),
              OptionalLong.of(0)),
          new Command.DeleteServiceSpec(KEY.service(), OptionalLong.of(4)),
          new Command.PassDeadlines(),
          new Command.EngageGuard("shop"),
          new Command.ReleaseGuard("shop", "ann"),
          new Command.SuspectLeases(List.of(1L, 300L)),
          new Command.TrustLeases(List.of(1L, 300L)),
          new Command.CompactChanges(5),
          new Command.RaiseFeatureLevel(3),
          new Command.PutKey("shop", "k", VALUE, 9, OptionalLong.of(0)),
          new Command.PutKey("etcd", "k", VALUE, 0, OptionalLong.empty(), true),
          new Command.DeleteKeys("shop", "k", false, OptionalLong.of(4)),
          new Command.DeleteKeys("shop", "k/", true, OptionalLong.empty()),
          new Command.Transact(
              "shop",
              List.of(
                  new Compare("k", Compare.Result.LESS, new Compare.Target.Value(VALUE)),
                  new Compare(
                      "k",
                      Compare.Result.EQUAL,
                      new Compare.Target.Numeric(Compare.Property.MOD_REVISION, 4))),
              List.of(new KeyOperation.Put("k", VALUE, 9), new KeyOperation.Range("k/", 10)),
              List.of(new KeyOperation.Get("k"), new KeyOperation.Delete("k/", true))),
          new Command.OpenSession(),
          new Command.EditAccess(new AccessEdit.SetMode(AccessMode.ENFORCE)),
          new Command.EditAccess(new AccessEdit.LogIn(TOKEN, "10.0.0.7", VALUE)),
          new Command.EditAccess(
              new AccessEdit.AddAdministrator(TOKEN, List.of(Grant.of(Right.ADMIN)))),
          new Command.RaiseFeatureLevel(6, true),
          new Command.GrantLease("etcd", 604_800_000, 77),
          new Command.AnnounceCompaction(5),
          new Command.PutHost(
              CatalogTest.host(9)
                  .addServices(CatalogTest.service("a", CheckStatus.CHECK_STATUS_WARNING))
                  .setComplete(true)
                  .setUnchangedSinceRevision(4)
                  .build()),
          new Command.RemoveHost(
              RemoveHostRequest.newBuilder()
                  .setName("web-1")
                  .setSilentSinceMillis(7)
                  .setLostServiceId("a")
                  .build()));

  /** Members of all versions read the same log, so existing lines of the file must not change. */
  @Test
  void bytesOfAllCommandsAreThoseOfEarlierReleases() throws IOException {
    String lines =
        COMMANDS.stream()
            .map(command -> HexFormat.of().formatHex(CommandCodec.encode(request(command))) + "\n")
            .collect(Collectors.joining());

    assertThat(lines)
        .isEqualTo(Files.readString(Path.of("src", "test", "resources", "commands.txt")));
  }

  /**
   * Every command needs a sample in this class. Each field of a request is either stored with the
   * command or listed above.
   */
  @Test
  void logEntryContainsAllFieldsOfARequestExceptItsSession() throws InvalidProtocolBufferException {
    var commands = CommandRecord.getDescriptor().getOneofs().getFirst();
    var sampled = new TreeSet<String>();
    var stored = new TreeMap<String, Set<String>>();
    var expected = new TreeMap<String, Set<String>>();
    for (Command command : COMMANDS) {
      var entry = CommandRecord.parseFrom(CommandCodec.encode(request(command)));
      assertThat(entry.getSessionId()).isEqualTo(3);
      var field = entry.getOneofFieldDescriptor(commands);
      sampled.add(field.getName());
      var type = field.getMessageType();
      if (type.getFile().getPackage().equals("rollcall.v1")) {
        var set = ((Message) entry.getField(field)).getAllFields().keySet();
        stored.computeIfAbsent(type.getName(), name -> new TreeSet<>()).addAll(names(set));
        var all = names(type.getFields());
        all.removeAll(SESSION_FIELDS);
        expected.put(type.getName(), all);
      }
    }

    assertThat(sampled).isEqualTo(names(commands.getFields()));
    assertThat(stored).isEqualTo(expected);
  }

  private static Set<String> names(Iterable<FieldDescriptor> fields) {
    var names = new TreeSet<String>();
    fields.forEach(field -> names.add(field.getName()));
    return names;
  }

  private static Request request(Command command) {
    return new Request(
        command, Optional.of(new Request.Repeat(3, 2, 1)), new Request.Caller("ann", 5));
  }
}
