package dev.rollcall.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.server.RegistryServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the verbs of {@code access}, for example the steps that enable access control. */
class AccessVerbsTest {
  @TempDir private Path directory;

  private RegistryServer node;
  private Path data;
  private Path admin;

  private record Run(int code, String out, String err) {}

  @BeforeEach
  void start() throws InterruptedException {
    data = directory.resolve("data");
    admin = directory.resolve("admin.token");
    node = TestNode.start(data);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Run run(String... arguments) {
    var all = new ArrayList<>(List.of(arguments));
    all.add("--endpoints=" + node.clientAddress());
    all.add("--timeout=60s"); // a busy machine takes seconds to hash a password
    var out = new StringWriter();
    var err = new StringWriter();
    int code =
        RegistryCtl.commandLine()
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(all.toArray(String[]::new));
    return new Run(code, out.toString(), err.toString());
  }

  private Run as(Path token, String... arguments) {
    var all = new ArrayList<>(List.of(arguments));
    all.add("--token-file=" + token);
    return run(all.toArray(String[]::new));
  }

  private void assertSucceeds(Run run) {
    assertThat(run.code()).as("%s", run).isZero();
  }

  private Run runWithInput(String line, Path token, String... arguments) {
    var before = System.in;
    System.setIn(new ByteArrayInputStream((line + "\n").getBytes(StandardCharsets.UTF_8)));
    try {
      return as(token, arguments);
    } finally {
      System.setIn(before);
    }
  }

  private void init() {
    assertSucceeds(run("access", "init", "--data-dir=" + data, "--out=" + admin));
  }

  @Test
  void accessIsSetUpFromTheBeginning() throws IOException {
    init();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(admin)))
        .isEqualTo("rw-------");
    Path orders = directory.resolve("orders.token");
    assertSucceeds(as(admin, "access", "allow", "orders", "register", "default/orders"));
    assertSucceeds(as(admin, "access", "allow", "Orders", "READ", "*"));
    assertSucceeds(as(admin, "access", "token", "create", "orders", "--for=1h", "--out=" + orders));
    assertSucceeds(as(admin, "access", "observe"));

    String[] payments = {"register", "payments", "--endpoint=http://10.0.0.7:80", "--once"};
    assertSucceeds(as(orders, payments));
    Run report = as(admin, "access", "report");
    assertThat(report.code()).isEqualTo(4);
    assertThat(report.out()).contains("orders may not REGISTER default/payments");
    Run unconfirmed = as(admin, "access", "enforce");
    assertThat(unconfirmed.code()).isEqualTo(4);
    assertThat(unconfirmed.err()).contains("--yes enforces the rules anyway");
    assertThat(unconfirmed.out()).contains("REGISTER default/payments");

    Run enforced = as(admin, "access", "enforce", "--yes");
    assertSucceeds(enforced);
    assertThat(enforced.err())
        .contains("warning: any program that can connect to the port for members");
    Run refused = as(orders, payments);
    assertThat(refused.code()).isEqualTo(4);
    assertThat(refused.err()).hasLineCount(1).contains("NOT_PERMITTED");
    assertThat(run("services").err()).hasLineCount(1).contains("UNAUTHENTICATED", "use a token");
    assertSucceeds(as(orders, "register", "orders", "--endpoint=http://10.0.0.7:80", "--once"));
    assertThat(as(orders, "services").out()).contains("orders", "payments");
    assertSucceeds(as(admin, "access", "off"));
    assertSucceeds(run("services"));
  }

  @Test
  void diagnosticsContainNoSecretsOrMetadata() throws IOException {
    init();
    assertSucceeds(runWithInput("correct horse battery", admin, "access", "set-password", "ann"));
    assertSucceeds(as(admin, "access", "enforce", "--yes"));
    String[] register = {"register", "orders", "--endpoint=http://10.0.0.7:80", "--once"};
    var instance = new ArrayList<>(List.of(register));
    instance.add("--meta=colour=ultramarine");
    assertSucceeds(as(admin, instance.toArray(String[]::new)));
    Path file = directory.resolve("all.tar.gz");

    assertSucceeds(as(admin, "diagnostics", file.toString()));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    String all = unpacked(file);
    assertThat(all)
        .contains("README.txt", "client-listen: 127.0.0.1:0", "rollcall_raft_term")
        .contains("\"findings\":[{")
        .doesNotContain("Missing:")
        .doesNotContain(Files.readString(admin).strip(), "horse", "ultramarine", "rct_");
    assertThat(as(admin, "diagnostics", file.toString()).code()).isEqualTo(2);
    assertThat(run("diagnostics", directory.resolve("other").toString()).code()).isEqualTo(4);
    assertThat(directory.resolve("other")).doesNotExist();
  }

  private static String unpacked(Path file) throws IOException {
    try (var in = new GZIPInputStream(Files.newInputStream(file))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void rightsOfACallerAreShownWithTheirSource() {
    init();
    assertSucceeds(as(admin, "access", "allow", "ops", "operate", "*/*"));
    assertSucceeds(as(admin, "access", "allow", "ann", "as-role", "ops"));
    assertThat(as(admin, "access", "can", "operate", "shop/orders", "--role=ann"))
        .isEqualTo(new Run(0, "ann: yes, by OPERATE */*\n", ""));
    assertThat(as(admin, "access", "can", "admin", "--role=ann").code()).isEqualTo(4);
    var rules = JsonParser.parseString(as(admin, "access", "show", "-o", "json").out());
    assertThat(rules.getAsJsonObject().getAsJsonArray("roles")).hasSize(3);
    assertThat(as(admin, "access", "show").out())
        .contains("access: off", "ann    as-role ops", "ops    operate */*");
    assertSucceeds(as(admin, "access", "disallow", "ann", "as-role", "ops"));
    assertSucceeds(as(admin, "access", "delete-role", "ops"));
    assertThat(as(admin, "access", "delete-role", "ops").out()).isEqualTo("nothing to change\n");
    assertThat(as(admin, "access", "allow", "ann", "fly", "x").err())
        .contains("unknown right 'fly'");
    assertThat(as(admin, "access", "allow", "ann", "read").err()).contains("needs a SCOPE");
    assertThat(as(admin, "access", "allow", "ann", "admin", "x").err())
        .contains("applies to the whole cluster");
    assertThat(as(admin, "access", "allow", "ann", "read", "a b").code()).isEqualTo(2);
  }

  @Test
  void keyWithALeadingSlashIsInTheNamespaceOfTheCommand() throws IOException {
    init();
    Path reader = directory.resolve("reader.token");
    assertSucceeds(as(admin, "--namespace=shop", "kv", "put", "/registry/a", "1"));
    String[] grant = {"reader", "read-keys", "/registry/*"};
    assertThat(as(admin, "--namespace=shop", "access", "allow", grant[0], grant[1], grant[2]).out())
        .isEqualTo("reader may read-keys shop//registry/*\n");
    assertSucceeds(as(admin, "access", "token", "create", "reader", "--out=" + reader));
    assertSucceeds(as(admin, "access", "enforce", "--yes"));
    assertSucceeds(as(reader, "--namespace=shop", "kv", "get", "/registry/a"));
    assertSucceeds(as(reader, "--namespace=shop", "access", "can", "read-keys", "/registry/a"));
    assertSucceeds(as(reader, "access", "can", "read-keys", "shop//registry/a"));
    assertThat(as(reader, "access", "can", "read-keys", "/registry/a").code()).isEqualTo(4);
    assertThat(as(admin, "access", "allow", "reader", "read", "/orders").err())
        .contains("'/orders' has no namespace", "'NAMESPACE/orders'");
  }

  @Test
  void usersLogIn() {
    init();
    assertSucceeds(as(admin, "access", "allow", "ann", "admin"));
    assertThat(runWithInput("short", admin, "access", "set-password", "ann").err())
        .contains("at least 12 characters");
    assertSucceeds(runWithInput("correct horse battery", admin, "access", "set-password", "ann"));
    assertSucceeds(as(admin, "access", "enforce", "--yes"));
    Path own = directory.resolve("ann.token");
    Run wrong =
        runWithInput("wrong horse battery", admin, "access", "log-in", "ann", "--out=" + own);
    assertThat(wrong.code()).isEqualTo(4);
    assertThat(wrong.err()).contains("no such name and password").doesNotContain("horse");
    assertSucceeds(
        runWithInput("correct horse battery", admin, "access", "log-in", "Ann", "--out=" + own));
    assertThat(as(own, "access", "show").out()).containsPattern(" ann +(20\\S+ +){3}127.0.0.1");
    assertSucceeds(as(own, "access", "log-out"));
    assertThat(as(own, "access", "show").code()).isEqualTo(4);
    assertThat(as(admin, "access", "log-out").code()).isEqualTo(4);
    assertSucceeds(as(admin, "access", "show"));
  }

  @Test
  void invalidTokenFileIsRefusedWithItsCause() throws IOException {
    init();
    Path open = directory.resolve("open");
    Files.copy(admin, open);
    Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rw-r--r--"));
    assertThat(as(open, "services").err()).contains("other users can read token file", "chmod 600");
    Path empty = Files.createFile(directory.resolve("empty"), ownerOnly());
    assertThat(as(empty, "services").err()).contains("must contain one token");
    assertThat(as(directory.resolve("none"), "services").err()).contains("cannot be read");
    assertSucceeds(as(admin, "access", "enforce", "--yes"));
    Path cut = directory.resolve("cut");
    Files.createFile(cut, ownerOnly());
    Files.writeString(cut, Files.readString(admin).substring(0, 30));
    assertThat(as(cut, "services").err())
        .hasLineCount(1)
        .contains("the token is cut")
        .doesNotContain(Files.readString(admin).substring(18, 30));
    // The encoding and line end of Windows editors are accepted.
    Path other = Files.createFile(directory.resolve("other"), ownerOnly());
    String text = "\ufeff" + Files.readString(admin).strip() + "\r\n";
    Files.write(other, text.getBytes(StandardCharsets.UTF_16LE));
    assertSucceeds(as(other, "services"));
  }

  @Test
  void tokenIsReplacedWhileTheProgramRuns() throws IOException {
    init();
    assertSucceeds(as(admin, "access", "allow", "orders", "read", "*"));
    Path file = directory.resolve("orders.token");
    assertSucceeds(as(admin, "access", "token", "create", "orders", "--out=" + file));
    assertSucceeds(as(admin, "access", "enforce", "--yes"));
    String id = Files.readString(file).split("_", -1)[1];
    try (var client =
        RegistryClient.builder()
            .endpoints(node.clientAddress().toString())
            .tokenFile(file)
            .build()) {
      assertThat(client.listServices("")).isEmpty();
      assertSucceeds(as(admin, "access", "token", "create", "orders", "--out=" + file));
      assertSucceeds(as(admin, "access", "token", "revoke", id));
      assertThat(client.listServices("")).isEmpty();
    }
  }

  /** Otherwise any caller could become an administrator before access is enforced. */
  @Test
  void accessRulesAreRestrictedToAdministrators() {
    init();
    assertSucceeds(as(admin, "access", "observe"));
    assertThat(run("access", "allow", "mallory", "admin").err()).contains("UNAUTHENTICATED");
    assertThat(run("access", "token", "create", "mallory").err()).contains("UNAUTHENTICATED");
    assertThat(as(admin, "access", "allow", "anonymous", "admin").err())
        .contains("every caller has the role anonymous");
  }

  @Test
  void lostAdministratorTokenCanBeReplaced() throws IOException {
    init();
    assertSucceeds(as(admin, "access", "enforce", "--yes"));
    Files.delete(admin);
    assertSucceeds(as(admin, "access", "init", "--data-dir=" + data, "--out=" + admin));
    assertSucceeds(as(admin, "access", "show"));
  }

  @Test
  void existingTokenFileIsNotReplaced() throws IOException {
    init();
    String first = Files.readString(admin);
    String rules = as(admin, "access", "show").out();

    assertThat(run("access", "init", "--data-dir=" + data, "--out=" + admin))
        .isEqualTo(
            new Run(2, "", "registryctl: " + admin + " exists already; use another file name\n"));
    assertThat(admin).hasContent(first);
    assertThat(as(admin, "access", "show").out()).isEqualTo(rules);
  }

  @Test
  void tokensAreRevokedByIdOrFullText() throws IOException {
    init();
    Path file = directory.resolve("orders.token");
    assertSucceeds(as(admin, "access", "token", "create", "orders", "--out=" + file));
    String text = Files.readString(file).strip();
    Run revoked = as(admin, "access", "token", "revoke", text);
    assertSucceeds(revoked);
    assertThat(revoked.out()).contains(text.split("_", -1)[1]).doesNotContain(text);
    Run again = as(admin, "access", "token", "revoke", text);
    assertThat(again.code()).isEqualTo(1);
    assertThat(again.err()).contains("registryctl: no token").doesNotContain(text);
  }

  @Test
  void tokenThatCannotBeWrittenIsNotCreated() {
    init();
    Run unwritable = as(admin, "access", "token", "create", "orders", "--out=/nonexistent/x");
    assertThat(unwritable.code()).isEqualTo(2);
    assertThat(as(admin, "access", "token", "create", "orders", "--for=0s").err())
        .contains("must be positive");
    assertThat(as(admin, "access", "show").out()).doesNotContain("orders");
  }

  private static FileAttribute<?> ownerOnly() {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
  }
}
