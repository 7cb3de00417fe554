package dev.rollcall.chaos.consul.programs;

import static dev.rollcall.chaos.consul.programs.Row.lastLine;

import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.chaos.consul.deployment.LocalHttp;
import dev.rollcall.chaos.consul.deployment.Ports;
import dev.rollcall.chaos.process.BuiltProgram;
import dev.rollcall.testkit.node.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** consul-template, and the applications of {@code chaos-tests/programs} with client libraries. */
final class Applications {
  private Applications() {}

  static List<Row> consulTemplate(Site site) throws IOException {
    Host host = site.host1();
    var command = new ArrayList<>(List.of(site.programs().path("consul-template")));
    command.add("-consul-addr=" + host.agent().address());
    String instances = "{{range service \"%s\"}}{{.ID}}%n{{end}}".formatted(Site.WEB);
    String key = "{{key \"%s\"}} on {{with node}}{{.Node.Node}}{{end}}".formatted(Site.KEY);
    command.add("-template=%s:instances.txt".formatted(host.write("instances.tpl", instances)));
    command.add("-template=%s:key.txt".formatted(host.write("key.tpl", key)));
    ChildProcess program = host.start("consul-template", command);
    Path directory = host.directory();
    return List.of(
        new Row(
            "consul-template lists",
            Stage::instances,
            () -> Row.words(rendered(program, directory.resolve("instances.txt")).lines())),
        new Row(
            "consul-template writes",
            stage -> stage.value() + " on host1",
            () -> rendered(program, directory.resolve("key.txt"))));
  }

  private static String rendered(ChildProcess program, Path file) {
    program.requireAlive();
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw new ChaosFailure("no file: " + program.summary(), e);
    }
  }

  static List<Row> spring(Site site) throws IOException {
    Host host = site.host1();
    var application = new LocalHttp(Ports.next());
    // Spring looks up the names of the machine's addresses. This keeps it from asking DNS.
    String hosts = host.write("hosts", "127.0.0.1 localhost\n");
    host.start(
        "spring",
        BuiltProgram.ofClass(
            site.programs().source("consul-spring"),
            "dev.rollcall.interop.consul.Application",
            List.of("-Djdk.net.hosts.file=" + hosts),
            List.of(
                "--server.port=" + application.port(),
                "--spring.cloud.consul.port=" + host.agent().port())));
    return List.of(
        new Row("Spring finds", Stage::instances, () -> application.get("/instances/" + Site.WEB)),
        new Row("Spring refreshes with", Stage::valuesSoFar, () -> application.get("/greetings")));
  }

  static List<Row> go(Site site) {
    startGo(site, site.host2()).awaitOutput("leader host2");
    ChildProcess program = startGo(site, site.host1());
    return List.of(
        new Row("Go client finds", Stage::instances, lastLine(program, "sees")),
        new Row("Go client's lock is on", Stage::lockHolder, lastLine(program, "leader")));
  }

  private static ChildProcess startGo(Site site, Host host) {
    String program = site.programs().path("go-client");
    return host.start("go", List.of(program, host.agent().address(), host.name(), Site.WEB));
  }

  static List<Row> npm(Site site) {
    Host host = site.host1();
    String script = site.programs().source("consul-js/application.js").toString();
    String port = Integer.toString(host.agent().port());
    var program = host.start("npm", List.of("node", script, port, "js-1", Site.WEB, Site.KEY));
    return List.of(
        new Row("npm consul finds", Stage::instances, lastLine(program, "sees")),
        new Row("npm consul's watch reports", Stage::valuesSoFar, lastLine(program, "values")));
  }

  static List<Row> python(Site site) {
    Host host = site.host1();
    String script = site.programs().source("consul/py-client/application.py").toString();
    String port = Integer.toString(host.agent().port());
    var program =
        host.start("python", List.of(site.programs().path("python"), script, port, Site.WEB));
    return List.of(
        new Row("py-consul finds", Stage::instances, lastLine(program, "sees")),
        new Row(
            "py-consul's living members",
            stage -> stage == Stage.HOST_DEAD ? "host1" : "host1 host2",
            lastLine(program, "alive")));
  }
}
