package dev.keelson.dist.history;

import static java.util.Objects.requireNonNull;

import dev.keelson.dist.addons.ClusterOptions;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Servers;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code keelson history}. */
@Command(
    name = "history",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Shows who changed an object and when, and its earlier versions.",
    footer = {
        "",
        "By default, it acts on the cluster in $KUBECONFIG, or else on that of this server, or else on the local"
            + " cluster of \"keelson up\".",
        "",
        "Example: keelson history deployment/web --diff"
    })
public final class HistoryCommand implements Callable<Integer> {
  @Spec
  private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "KIND/NAME", description = "The object, as for kubectl get; it may have been deleted.")
  private String subject = "";

  @Option(names = {"-n", "--namespace"}, paramLabel = "NAME",
      description = "Namespace of the object (default: that of the kubeconfig's context).")
  private @Nullable String namespace;

  @Option(names = "--diff", description = "Show what each change did, as a unified diff.")
  private boolean diff;

  @Option(names = "--revision", paramLabel = "N",
      description = "Print this version as YAML; with --diff, show only this change.")
  private @Nullable Long revision;

  @Option(names = "--from", paramLabel = "N",
      description = "Show the diff from this version to --revision, or else to the newest one.")
  private @Nullable Long from;

  @Option(names = "--limit", paramLabel = "N", defaultValue = "50",
      description = "Maximum number of versions to list, the newest ones (default: ${DEFAULT-VALUE}).")
  private int limit = 50;

  @Mixin
  private ClusterOptions cluster = new ClusterOptions();

  @Override
  public Integer call() throws IOException {
    var command = requireNonNull(spec).commandLine();
    if (!subject.matches("[^/]+/[^/]+")) {
      throw new ParameterException(command, "name the object as KIND/NAME, such as deployment/web");
    }
    if (limit < 1) {
      throw new ParameterException(command, "--limit must be at least 1");
    }
    if (cluster.flagsGiven() > 1) {
      throw new ParameterException(command, "give either --kubeconfig or --dir");
    }
    var file = cluster.kubeconfig(MachineLayout.SYSTEM, System.getenv());
    var words = subject.split("/", 2);
    try (var transport = HttpsTransport.patient(Kubeconfig.read(file), "keelson", Servers.PATIENT)) {
      var history = ObjectHistory.of(
          new RestClient(transport), words[0], namespace == null ? Kubeconfig.namespace(file) : namespace, words[1]);
      print(new HistoryReport(history, subject, command.getOut()), command.getErr());
    }
    return 0;
  }

  private void print(HistoryReport report, PrintWriter err) {
    if (from != null) {
      report.between(from, Optional.ofNullable(revision));
    } else if (revision != null && diff) {
      report.changeAt(revision);
    } else if (revision != null) {
      report.yaml(revision);
    } else {
      if (report.count() > limit) {
        err.println("Showing the newest " + limit + " of " + report.count() + " versions; raise --limit for more.");
      }
      if (diff) {
        report.changes(limit);
      } else {
        report.table(limit);
      }
    }
  }
}
