package dev.rollcall.cli;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.rollcall.client.Member;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.access.AccessCheck;
import dev.rollcall.client.access.AccessControl;
import dev.rollcall.client.access.AccessEdited;
import dev.rollcall.client.access.AccessMode;
import dev.rollcall.client.access.AccessRules;
import dev.rollcall.client.access.GivenToken;
import dev.rollcall.client.access.Grant;
import dev.rollcall.client.access.Role;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code registryctl access}: the access rules and tokens. */
@Command(
    name = "access",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    synopsisSubcommandLabel = "COMMAND",
    header = "Shows and changes access rules, and creates tokens.",
    footer = {
      "",
      "To enforce access in a new cluster:",
      "  registryctl access init --data-dir /var/lib/rollcall --out ~/admin.token",
      "  export ROLLCALL_TOKEN_FILE=~/admin.token",
      "  registryctl access allow orders register shop/orders",
      "  registryctl access allow orders read 'shop/*'",
      "  registryctl access token create orders --out orders.token",
      "  registryctl access observe",
      "  registryctl access report",
      "  registryctl access enforce"
    },
    subcommands = {
      FirstAccessCommands.Init.class,
      FirstAccessCommands.LogIn.class,
      FirstAccessCommands.LogOut.class,
      AccessCommand.Can.class,
      AccessCommand.Show.class,
      AccessCommand.Allow.class,
      AccessCommand.Disallow.class,
      AccessCommand.DeleteRole.class,
      FirstAccessCommands.SetPassword.class,
      TokenCommand.class,
      AccessModeCommands.Report.class,
      AccessModeCommands.Off.class,
      AccessModeCommands.Observe.class,
      AccessModeCommands.Enforce.class
    })
final class AccessCommand implements Runnable {
  @ParentCommand private RegistryCtl root = new RegistryCtl();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "a command is missing: see --help");
  }

  RegistryCtl root() {
    return root;
  }

  /** Changes the rules, and prints whether they were different before. */
  int edit(CommandSpec command, String done, Function<AccessControl, AccessEdited> edit) {
    try (RegistryClient client = root.global().connect()) {
      AccessEdited edited = edit.apply(client.access());
      warn(command, edited.warnings());
      var json = new JsonObject();
      json.addProperty("changed", edited.isChanged());
      root.print(command, json, edited.isChanged() ? done : "nothing to change");
      return ExitCode.OK.code();
    }
  }

  private static void warn(CommandSpec command, List<String> warnings) {
    var err = command.commandLine().getErr();
    warnings.forEach(line -> err.println("registryctl: warning: " + line));
  }

  /** {@code registryctl access can}. */
  @Command(
      name = "can",
      header = "Prints your role, and whether it has a right, with the reason.",
      description = "Exits with 4 if it has not.")
  static final class Can extends Verb {
    @ParentCommand private AccessCommand parent = new AccessCommand();

    @Mixin private GrantArguments grant = new GrantArguments();

    @Option(names = "--role", paramLabel = "ROLE", description = "Check this role instead.")
    private @Nullable String role;

    @Override
    public Integer call() {
      try (RegistryClient client = parent.root.global().connect()) {
        AccessCheck check =
            client
                .access()
                .check(Optional.ofNullable(role), Optional.of(grant.in(client.namespace())));
        var json = new JsonObject();
        json.addProperty("role", check.role());
        json.addProperty("allowed", check.isAllowed());
        json.addProperty("reason", check.reason());
        json.addProperty("mode", check.mode().name());
        json.add("grants", Json.array(check.grants(), AccessCommand::json));
        boolean isRefused = !check.isAllowed() && check.mode() == AccessMode.ENFORCE;
        parent.root.print(
            spec,
            json,
            "%s: %s, %s%s"
                .formatted(
                    check.role(),
                    check.isAllowed() ? "yes" : "no",
                    check.reason(),
                    check.isAllowed() || isRefused ? "" : "; but access is not enforced"));
        return check.isAllowed() ? ExitCode.OK.code() : ExitCode.REFUSED.code();
      }
    }
  }

  /** {@code registryctl access show}. */
  @Command(name = "show", header = "Shows the roles with their rights and tokens.")
  static final class Show extends Verb {
    @ParentCommand private AccessCommand parent = new AccessCommand();

    @Override
    public Integer call() {
      try (RegistryClient client = parent.root.global().connect()) {
        AccessRules rules = client.access().rules();
        Map<String, Instant> lastUses = lastUses(client);
        var out = spec.commandLine().getOut();
        warn(spec, rules.warnings());
        if (parent.root.global().isJson()) {
          out.println(Json.text(json(rules, lastUses)));
          out.flush();
          return ExitCode.OK.code();
        }
        out.println("access: " + rules.mode().name().toLowerCase(Locale.ROOT));
        var roles = new Table("ROLE", "RIGHTS", "PASSWORD");
        for (Role role : rules.roles()) {
          roles.row(
              role.name(),
              role.grants().stream().map(GrantArguments::text).collect(Collectors.joining(", ")),
              role.hasPassword() ? "yes" : "-");
        }
        roles.print(out);
        var tokens = new Table("TOKEN", "ROLE", "EXPIRES", "CREATED", "LAST-USED", "LOGIN-FROM");
        rules
            .tokens()
            .forEach(token ->
                tokens.row(
                    token.id(),
                    token.role(),
                    token.expires().map(Object::toString).orElse("-"),
                    seconds(token.created()),
                    seconds(Optional.ofNullable(lastUses.get(token.id()))),
                    token.logInAddress().orElse("-")));
        tokens.print(out);
        return ExitCode.OK.code();
      }
    }

    /** Asks all members at the same time, since each knows only the tokens that it has received. */
    private Map<String, Instant> lastUses(RegistryClient client) {
      var uses = new ConcurrentHashMap<String, Instant>();
      var unreachable = new ConcurrentSkipListSet<String>();
      try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
        for (Member member : client.members()) {
          threads.execute(() -> {
            try {
              for (GivenToken token : client.access().rules(member.clientAddress()).tokens()) {
                token
                    .lastUsed()
                    .ifPresent(
                        at -> uses.merge(token.id(), at, BinaryOperator.maxBy(Instant::compareTo)));
              }
            } catch (RegistryException e) {
              unreachable.add(member.clientAddress());
            }
          });
        }
      }
      warn(
          spec,
          unreachable.stream()
              .map(node -> node + " does not answer, so uses of tokens there are not shown")
              .toList());
      return uses;
    }

    private static String seconds(Optional<Instant> time) {
      return time.map(at -> at.truncatedTo(ChronoUnit.SECONDS).toString()).orElse("-");
    }

    private static JsonObject json(AccessRules rules, Map<String, Instant> lastUses) {
      var json = new JsonObject();
      json.addProperty("mode", rules.mode().name());
      json.add(
          "roles",
          Json.array(
              rules.roles(),
              role -> {
                var each = new JsonObject();
                each.addProperty("name", role.name());
                each.add("grants", Json.array(role.grants(), AccessCommand::json));
                each.addProperty("hasPassword", role.hasPassword());
                return each;
              }));
      json.add(
          "tokens",
          Json.array(
              rules.tokens(),
              token -> {
                var each = new JsonObject();
                each.addProperty("id", token.id());
                each.addProperty("role", token.role());
                each.addProperty(
                    "expiresMillis", token.expires().map(end -> end.toEpochMilli()).orElse(0L));
                each.addProperty(
                    "createdMillis", token.created().orElse(Instant.EPOCH).toEpochMilli());
                each.addProperty(
                    "lastUsedMillis",
                    lastUses.getOrDefault(token.id(), Instant.EPOCH).toEpochMilli());
                each.addProperty("logInAddress", token.logInAddress().orElse(""));
                return each;
              }));
      json.add("warnings", Json.array(rules.warnings(), JsonPrimitive::new));
      return json;
    }
  }

  static JsonObject json(Grant grant) {
    var json = new JsonObject();
    json.addProperty("right", grant.right().name());
    json.addProperty("namespace", grant.namespace());
    json.addProperty("name", grant.name());
    return json;
  }

  /** {@code registryctl access allow}. */
  @Command(
      name = "allow",
      header = "Grants a right to a role.",
      description =
          "A role exists as soon as it has a right, a token or a password. A caller with a "
              + "certificate has the role of that name. All callers have the rights of the role "
              + "anonymous.")
  static final class Allow extends Verb {
    @ParentCommand private AccessCommand parent = new AccessCommand();
    @Mixin private RoleGrantArguments arguments = new RoleGrantArguments();

    @Override
    public Integer call() {
      Grant grant = arguments.grant(parent.root);
      return parent.edit(
          spec,
          "%s may %s".formatted(arguments.role(), GrantArguments.text(grant)),
          access -> access.allow(arguments.role(), List.of(grant)));
    }
  }

  /** {@code registryctl access disallow}. */
  @Command(name = "disallow", header = "Revokes a right of a role.")
  static final class Disallow extends Verb {
    @ParentCommand private AccessCommand parent = new AccessCommand();
    @Mixin private RoleGrantArguments arguments = new RoleGrantArguments();

    @Override
    public Integer call() {
      Grant grant = arguments.grant(parent.root);
      return parent.edit(
          spec,
          "%s may not %s any more".formatted(arguments.role(), GrantArguments.text(grant)),
          access -> access.disallow(arguments.role(), List.of(grant)));
    }
  }

  /** {@code registryctl access delete-role}. */
  @Command(
      name = "delete-role",
      header = "Deletes a role with its rights, its password and its tokens.")
  static final class DeleteRole extends Verb {
    @ParentCommand private AccessCommand parent = new AccessCommand();

    @Parameters(index = "0", paramLabel = "ROLE", description = "Name of the role.")
    private String role = "";

    @Override
    public Integer call() {
      return parent.edit(spec, "deleted role " + role, access -> access.deleteRole(role));
    }
  }
}
