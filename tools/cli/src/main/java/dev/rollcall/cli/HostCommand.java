package dev.rollcall.cli;

import com.google.gson.JsonObject;
import dev.rollcall.client.HostStatus;
import dev.rollcall.client.RegistryClient;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code registryctl host}: the hosts of a namespace. */
@Command(
    name = "host",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    synopsisSubcommandLabel = "COMMAND",
    header = "Lists and removes hosts.",
    description =
        "Agents record their hosts. When the lease of an agent expires, its host is silent, and"
            + " Consul's clients see its instances as critical.",
    subcommands = {HostCommand.ListCommand.class, HostCommand.Remove.class})
final class HostCommand implements Runnable {
  @ParentCommand private RegistryCtl root = new RegistryCtl();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "a command is missing: list or remove");
  }

  /** {@code registryctl host list}. */
  @Command(name = "list", header = "Lists the hosts of the namespace, in order of name.")
  static final class ListCommand extends Verb {
    @ParentCommand private HostCommand parent = new HostCommand();

    @Option(names = "--silent", description = "Lists only silent hosts.")
    private boolean isSilentOnly;

    @Override
    public Integer call() {
      try (RegistryClient client = parent.root.global().connect()) {
        List<HostStatus> hosts = client.leases().hosts().statuses(isSilentOnly);
        PrintWriter out = spec.commandLine().getOut();
        if (parent.root.global().isJson()) {
          out.println(Json.text(Json.array(hosts, ListCommand::json)));
        } else {
          var table = new Table("HOST", "ADDRESS", "STATE", "SILENT SINCE", "LOST INSTANCES");
          for (HostStatus host : hosts) {
            table.row(
                host.name(),
                host.address(),
                state(host),
                host.silentSince().map(Instant::toString).orElse("-"),
                host.lostInstances());
          }
          table.print(out);
        }
        out.flush();
        return ExitCode.OK.code();
      }
    }

    private static JsonObject json(HostStatus host) {
      var json = new JsonObject();
      json.addProperty("name", host.name());
      json.addProperty("address", host.address());
      json.addProperty("state", state(host));
      host.silentSince()
          .map(Instant::toString)
          .ifPresent(since -> json.addProperty("silentSince", since));
      json.addProperty("lostInstances", host.lostInstances());
      return json;
    }

    private static String state(HostStatus host) {
      return host.state().name().toLowerCase(Locale.ROOT);
    }
  }

  /** {@code registryctl host remove}. */
  @Command(
      name = "remove",
      header = "Removes a host with its leases and instances.",
      description =
          "An agent that is still running registers them again. Exits with 1 when there is no such"
              + " host.")
  static final class Remove extends Verb {
    @ParentCommand private HostCommand parent = new HostCommand();

    @Parameters(paramLabel = "HOST", description = "Name of the host.")
    private String name = "";

    @Override
    public Integer call() {
      try (RegistryClient client = parent.root.global().connect()) {
        boolean isRemoved = client.leases().hosts().remove(name);
        var json = new JsonObject();
        json.addProperty("removed", isRemoved);
        parent.root.print(spec, json, (isRemoved ? "removed " : "there is no host ") + name);
        return isRemoved ? ExitCode.OK.code() : ExitCode.NEGATIVE_RESULT.code();
      }
    }
  }
}
