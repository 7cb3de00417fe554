package dev.rollcall.cli;

import dev.rollcall.client.Locality;
import dev.rollcall.client.Lookup;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.ResolvedService;
import dev.rollcall.client.ServiceInstance;
import java.io.PrintWriter;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code registryctl resolve}: prints the instances of a service. */
@Command(
    name = "resolve",
    header = "Prints the instances of a service, by default all of them in order of id.",
    description =
        "The read is linearizable unless an option relaxes that. Exits with 1 when there is no"
            + " instance.")
final class ResolveCommand extends Verb {
  @ParentCommand private RegistryCtl root = new RegistryCtl();

  @Parameters(index = "0", paramLabel = "SERVICE", description = "Name of the service.")
  private String service = "";

  @Option(
      names = "--filter",
      paramLabel = "EXPRESSION",
      defaultValue = "",
      description = {
        "Only instances that match this filter, such as",
        "'meta.env == prod and \"v2\" in tags and semver(version) >= 2.3'."
      })
  private String filter = "";

  @Option(
      names = "--subset",
      paramLabel = "NAME",
      defaultValue = "",
      description = "Only instances in this subset, as defined in the service's spec.")
  private String subset = "";

  @Option(names = "--healthy", description = "Only instances that get traffic.")
  private boolean isHealthyOnly;

  @Option(
      names = "--endpoint",
      paramLabel = "NAME",
      defaultValue = "",
      description = "Only instances that have an endpoint of this name.")
  private String endpoint = "";

  @Option(
      names = "--region",
      defaultValue = "",
      description = "The caller's region. Instances in this region are listed first.")
  private String region = "";

  @Option(
      names = "--zone",
      defaultValue = "",
      description = "The caller's zone. Instances in it come before the rest of the region.")
  private String zone = "";

  @Option(
      names = "--sub-zone",
      defaultValue = "",
      description = "The caller's sub-zone. Instances in it come before the rest of the zone.")
  private String subZone = "";

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "0",
      description = "Maximum number of instances.")
  private int limit;

  @ArgGroup private ConsistencyOptions freshness = new ConsistencyOptions();

  @Override
  public Integer call() {
    try (RegistryClient client = root.global().connect()) {
      ResolvedService resolved = client.resolve(lookup());
      if (!resolved.isOneRevision()) {
        spec.commandLine()
            .getErr()
            .println(
                "registryctl: the service changed while it was read, so the instances are from"
                    + " several revisions");
      }
      if (resolved.isGuarded()) {
        // The mass-expiry guard keeps suspect instances listed, although they may have stopped.
        spec.commandLine()
            .getErr()
            .println("registryctl: the guard is engaged: suspect instances may be gone");
      }
      PrintWriter out = spec.commandLine().getOut();
      if (root.global().isJson()) {
        out.println(Json.text(Json.resolved(resolved, client.namespace())));
        out.flush();
      } else {
        table(resolved).print(out);
      }
      if (resolved.instances().isEmpty()) {
        boolean isFiltered = isHealthyOnly || !(filter + subset + endpoint).isEmpty();
        spec.commandLine()
            .getErr()
            .println(
                "registryctl: there is no instance of "
                    + service
                    + (isFiltered ? " that matches" : ""));
        return ExitCode.NEGATIVE_RESULT.code();
      }
      return ExitCode.OK.code();
    }
  }

  private Lookup lookup() {
    var near = new Locality(region, zone, subZone);
    return new Lookup(
        service, filter, subset, isHealthyOnly, endpoint, near, limit, freshness.level());
  }

  private static String status(ServiceInstance instance) {
    var standing = instance.standing();
    return instance.effectiveStatus() + (standing.isSuspect() ? ", suspect" : "");
  }

  static Table table(ResolvedService resolved) {
    var table = new Table("ID", "STATUS", "ENDPOINTS", "WEIGHT", "VERSION", "ZONE", "REVISION");
    for (ServiceInstance instance : resolved.instances()) {
      table.row(
          instance.id(),
          status(instance),
          Table.endpoints(instance),
          instance.weight(),
          instance.version().isEmpty() ? "-" : instance.version(),
          instance.locality().zone().isEmpty() ? "-" : instance.locality().zone(),
          instance.registered().modRevision());
    }
    return table;
  }
}
