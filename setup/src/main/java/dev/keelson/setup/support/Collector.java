package dev.keelson.setup.support;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.operations.status.ServerView;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Servers;
import dev.keelson.setup.status.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Writes the bundle of a machine, with whatever can be collected there.
 *
 * @param reports the output of Keelson's other commands
 * @param timeout the time limit of each step
 */
record Collector(
    MachineLayout layout, MachineParts.Commands commands, List<Part> reports, Duration timeout, Consumer<String> out) {
  void write(Path file) throws IOException, InterruptedException {
    var configuration = new Configuration(layout);
    var installation = configuration.installation();
    try (var bundle = new Bundle(file, configuration.redactor(), SystemTime.CLOCK.instant())) {
      out.accept("Collecting the configuration and the logs");
      bundle.add(configuration.parts(), timeout);
      boolean auditsToJournal = configuration.config().server("audit-log-path").orElse("").equals("-");
      bundle.add(MachineParts.of(installation, auditsToJournal, commands), timeout);
      out.accept("Collecting the status");
      bundle.add(reports, timeout);
      if (Files.exists(installation.adminKubeconfig())) {
        out.accept("Collecting metrics, nodes and events");
        bundle.add(List.of(ClusterParts.storePart(configuration.config())), timeout);
        addCluster(bundle, new Target.Server(installation));
      } else {
        addClusterAsMissing(bundle,
            "only a server may read them, also this node's metrics; run the command on a server too");
      }
      bundle.finish().forEach(missing -> out.accept("Not collected: " + missing));
    }
    out.accept("Wrote " + file + " (" + Math.ceilDiv(Files.size(file), 1024) + " KiB). Secrets are removed, but it"
        + " contains names and addresses: look through it before you share it.");
  }

  private void addCluster(Bundle bundle, Target.Server target) throws IOException, InterruptedException {
    Servers servers;
    try {
      servers = target.open(timeout);
    } catch (IOException damaged) {
      addClusterAsMissing(bundle, Causes.of(damaged));
      return;
    }
    try (servers) {
      Servers.QueryResult result;
      try {
        result = servers.queryStatus(ServerView::hasQuorum);
      } catch (UserError refused) {
        addClusterAsMissing(bundle, Causes.of(refused));
        return;
      }
      if (result.view().isEmpty()) {
        addClusterAsMissing(bundle, "no server responds (" + String.join("; ", result.failures()) + ")");
        return;
      }
      var view = result.view().get();
      var transports = new TreeMap<String, Transport>();
      view.members().forEach(member -> member.apiUrl().ifPresent(url -> transports.put(url, servers.transport(url))));
      if (transports.isEmpty()) {
        transports.put(view.url(), servers.transport(view.url()));
      }
      var parts = new ClusterParts(transports, servers.transport(view.url()));
      bundle.add(parts.serverParts(), timeout);
      bundle.add(view.hasQuorum() ? parts.agentParts()
          : List.of(Part.missing("metrics/agent-*.txt", view.quorumProblem())), timeout);
    }
  }

  private void addClusterAsMissing(Bundle bundle, String reason) throws IOException, InterruptedException {
    bundle.add(List.of(Part.missing("metrics and objects of the cluster", reason)), timeout);
  }
}
