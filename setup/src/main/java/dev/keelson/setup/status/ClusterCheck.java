package dev.keelson.setup.status;

import dev.keelson.agent.node.StoredRegistration;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.operations.status.FailoverFindings;
import dev.keelson.orchestrator.operations.status.Health;
import dev.keelson.orchestrator.operations.status.MemberFindings;
import dev.keelson.orchestrator.operations.status.Report;
import dev.keelson.orchestrator.operations.status.ServerView;
import dev.keelson.orchestrator.operations.status.StatusSection;
import dev.keelson.orchestrator.operations.status.VolumeFindings;
import dev.keelson.orchestrator.operations.upgrade.UpgradeRoutes;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.pki.Kubeconfig;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Queries a cluster as its administrator. */
final class ClusterCheck {
  /** Lists the nodes from the server's cache, which also works without a quorum. */
  private static final String NODES = "/api/v1/nodes?resourceVersion=0";
  private static final String NODE_WARNINGS =
      "/api/v1/namespaces/default/events?fieldSelector=involvedObject.kind%3DNode,type%3DWarning";

  private ClusterCheck() {}

  static void run(Report report, Target.Kubeconfigs cluster, Duration timeout)
      throws IOException, InterruptedException {
    try (var servers = Servers.of(cluster.files(), List.of(), timeout)) {
      run(report, servers, cluster.files().getFirst(), "start the servers, or see their logs");
    }
    cluster.problems().forEach(problem -> report.problem(Health.DEGRADED, problem));
  }

  static void run(Report report, Target.Server server, Duration timeout) throws IOException, InterruptedException {
    var installation = server.installation();
    try (var servers = server.open(timeout)) {
      run(report, servers, installation.adminKubeconfig(), "see \"systemctl status keelson-server\" on each");
    }
    if (Files.exists(installation.agentData().resolve(StoredRegistration.REMOVED_FILE))) {
      report.problem(Health.DEGRADED, NodeCheck.REMOVED);
    } else if (!installation.membership().kubeconfigs().isEmpty()) {
      NodeCheck.checkAgent(report, installation);
    }
  }

  private static void run(Report report, Servers servers, Path kubeconfig, String remedy)
      throws IOException, InterruptedException {
    var given = servers.urls();
    var result = servers.queryStatus(ServerView::hasQuorum);
    result.view().ifPresentOrElse(view -> {
      MemberFindings.add(report, view);
      PathCheck.run(report, servers, view);
      var client = servers.client(view.url());
      try {
        var list = servers.start(view.url(), () -> client.read(NODES)).join();
        report.addNodes(list.path("items").valueStream().map(Node::of).toList());
      } catch (CompletionException failed) {
        report.problem(Health.DEGRADED, "Cannot list the nodes: " + Servers.failure(failed) + ".");
      }
      if (view.hasQuorum()) {
        // Events are history, so the verdict does not depend on whether they can be read.
        FailoverFindings.addEvents(report, servers.start(view.url(), () -> client.read(NODE_WARNINGS))
            .thenApply(list -> list.path("items").valueStream().map(Event::of).toList())
            .exceptionally(_ -> List.of()).join());
        addVolumes(report, servers, view);
        addUpgrade(report, servers, view.url());
      }
      StatusSection.all().forEach(topic -> topic.check(report, view));
    }, () -> reportNoResponse(report, result.failures(), remedy));
    // The reader takes the first user of a file, who may be of another cluster if there are several.
    Kubeconfig.read(kubeconfig).filter(config -> given.contains(config.server())).ifPresent(config ->
        report.addCertificate("this client", kubeconfig.getFileName().toString(),
            config.identity().certificate().getNotAfter().toInstant()));
  }

  /** A user who may see the status need not be allowed to list volumes, so a refusal is no problem. */
  private static void addVolumes(Report report, Servers servers, ServerView view) {
    var url = view.url();
    var client = servers.client(url);
    var volumes = servers.start(url, () -> client.list(PersistentVolume.TYPE, Selection.ALL));
    var catalog = servers.start(url, () -> new Catalog(client).all());
    try {
      VolumeFindings.add(report, view, volumes.join(), catalog.join());
    } catch (CompletionException failed) {
      report.document().put("volumesError", Servers.failure(failed));
    }
  }

  /** Ignores failures: older servers lack the route, and the user may not be allowed to read it. */
  private static void addUpgrade(Report report, Servers servers, String url) {
    var client = servers.client(url);
    servers.start(url, () -> UpgradeRoutes.decode(client.read(UpgradeRoutes.PATH)))
        .exceptionally(_ -> Optional.empty()).join().ifPresent(plan -> plan.addTo(report));
  }

  static void reportNoResponse(Report report, List<String> failures, String remedy) {
    var causes = "(" + String.join("; ", failures) + "); ";
    if (failures.stream().anyMatch(Servers::isTimeout)) {
      report.problem(Health.UNKNOWN,
          "The check timed out " + causes + "on a slow machine, raise --timeout; otherwise " + remedy + ".");
    } else {
      report.problem(Health.DOWN,
          "No server responds " + causes + remedy + ". A server that starts waits for a quorum.");
    }
  }
}
