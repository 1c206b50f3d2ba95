package dev.keelson.setup.status;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.operations.status.Health;
import dev.keelson.orchestrator.operations.status.ProtectionFindings;
import dev.keelson.orchestrator.operations.status.Report;
import dev.keelson.serving.flag.DurationConverter;
import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code keelson status}: shows a cluster's health. A subclass in another module supplies the local cluster. */
@Command(
    name = "status",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Shows the health of the cluster: members, nodes, certificates and alarms.",
        "By default, it checks the cluster that this machine belongs to, or else the local cluster created by \"keelson"
            + " up\", or else the cluster in $KUBECONFIG."
    },
    footer = {"", "Exit code: 0 healthy, 3 degraded, 4 down or timed out, 1 could not check."})
public abstract class StatusCommand implements Callable<Integer> {
  private static final Duration POLL = Duration.ofSeconds(1);

  @Spec
  private @Nullable CommandSpec spec;

  @Option(names = "--kubeconfig", paramLabel = "FILE", description = "Path to an administrator's kubeconfig file.")
  private @Nullable Path kubeconfig;

  @Option(names = {"-o", "--output"}, paramLabel = "FORMAT",
      description = "Output format: text or json (default: text).")
  private String format = "text";

  /** A server itself waits up to three seconds for the other members. */
  @Option(names = "--timeout", paramLabel = "TIME", defaultValue = "10s", converter = DurationConverter.class,
      description = "How long to wait for a server's response (default: ${DEFAULT-VALUE}).")
  private Duration timeout = Duration.ZERO;

  @Option(names = "--wait", paramLabel = "TIME", defaultValue = "0s", converter = DurationConverter.class,
      description = "Repeat the check for this long until the cluster is healthy, for example after a restart (default:"
          + " ${DEFAULT-VALUE}).")
  private Duration maxWait = Duration.ZERO;

  /** The cluster of {@code keelson up}, if there is one. */
  protected abstract Optional<Target.Kubeconfigs> localCluster();

  /** Whether a flag selects that cluster. */
  protected abstract boolean isLocalClusterNamed();

  @Override
  public Integer call() throws IOException, InterruptedException {
    var command = requireNonNull(spec).commandLine();
    if (!List.of("text", "json").contains(format)) {
      throw new ParameterException(command, "--output must be text or json, not '" + format + "'");
    }
    if (kubeconfig != null && isLocalClusterNamed()) {
      throw new ParameterException(command, "give either --kubeconfig or --dir");
    }
    var report = awaitHealth(command.getErr());
    command.getOut().print(
        format.equals("json") ? report.document().toPrettyString() + "\n" : ReportText.of(report.document()));
    command.getOut().flush();
    return report.health().exitCode;
  }

  /** Returns the first healthy report, or the last one when {@code --wait} has passed. */
  private Report awaitHealth(PrintWriter err) throws IOException, InterruptedException {
    var end = SystemTime.CLOCK.instant().plus(maxWait);
    var shown = "";
    for (var polls = Wait.forever().every(POLL).start(); ; polls.awaitNext()) {
      var report = check();
      if (report.health() == Health.HEALTHY || !SystemTime.CLOCK.instant().isBefore(end)) {
        return report;
      }
      var problem = report.list("problems").path(0).asText();
      if (!problem.equals(shown)) {
        shown = problem;
        err.println("Waiting: " + problem);
      }
    }
  }

  private Report check() throws IOException, InterruptedException {
    var report = new Report(SystemTime.CLOCK.instant());
    switch (target()) {
      case Target.Kubeconfigs cluster -> {
        ClusterCheck.run(report, cluster, timeout);
        if (kubeconfig == null && localCluster().filter(local -> local.files().equals(cluster.files())).isPresent()) {
          report.document().remove(ProtectionFindings.OFF); // its nodes are one machine, and it has no such setting
        }
      }
      case Target.Server server -> ClusterCheck.run(report, server, timeout);
      case Target.Node(var installation) -> NodeCheck.run(report, installation, timeout);
    }
    return report;
  }

  private Target target() throws IOException {
    if (kubeconfig != null) {
      return Target.Kubeconfigs.of(kubeconfig);
    }
    return isLocalClusterNamed()
        ? localCluster().orElseThrow() : Target.find(MachineLayout.SYSTEM, this::localCluster, System.getenv());
  }
}
