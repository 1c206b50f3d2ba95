package dev.keelson.setup.status;

import dev.keelson.agent.node.StoredRegistration;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.status.Health;
import dev.keelson.orchestrator.operations.status.Report;
import dev.keelson.orchestrator.pki.Kubeconfig;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Checks a machine that is only a node: its agent, its certificate, its Node, and which servers respond. */
final class NodeCheck {
  static final String REMOVED = "This machine was removed from its cluster; run \"keelson reset\" on it.";
  private static final String USER_PREFIX = "system:node:";

  private NodeCheck() {}

  static void run(Report report, Installation installation, Duration timeout) throws IOException {
    var name = checkAgent(report, installation);
    var queries = new LinkedHashMap<String, CompletableFuture<Optional<Node>>>();
    var responses = new ArrayList<Optional<Node>>();
    try (var servers = Servers.of(installation.membership().kubeconfigs(), installation.knownServers(), timeout)) {
      for (var url : servers.urls()) {
        var client = servers.client(url);
        queries.put(url, servers.start(url, () -> client.find(Node.TYPE, ObjectKey.of(name))));
      }
      queries.forEach((url, query) -> {
        var row = report.list("servers").addObject().put("url", url);
        try {
          responses.add(query.join());
          row.put("healthy", true).put("state", "healthy");
        } catch (CompletionException failed) {
          row.put("healthy", false).put("state", Servers.failure(failed).replace(url + ": ", ""));
        }
      });
    }
    // The agent also remembers servers that have left, so one that is silent is no problem of this node.
    if (Files.exists(installation.agentData().resolve(StoredRegistration.REMOVED_FILE))) {
      report.problem(Health.DOWN, REMOVED);
    } else if (responses.isEmpty()
        && report.list("servers").findValuesAsText("state").stream().anyMatch(Servers::isTimeout)) {
      report.problem(Health.UNKNOWN, "The check timed out; raise --timeout, or run \"keelson status\" on a server.");
    } else if (responses.isEmpty()) {
      report.problem(Health.DOWN, "No server responds to this node; run \"keelson status\" on a server.");
    } else {
      responses.getFirst().ifPresentOrElse(node -> report.addNodes(List.of(node)), () -> report.problem(Health.DOWN,
          "The cluster has no node " + name + "; \"systemctl restart keelson-agent\" registers it again."));
    }
  }

  /** Checks the agent's certificate and process, and returns the name of its node. */
  static String checkAgent(Report report, Installation installation) throws IOException {
    var file = installation.membership().kubeconfigs().getFirst();
    var credentials = Kubeconfig.read(file).orElseThrow(() -> new IOException(
        file + " is damaged; run \"keelson reset\", and join the cluster again"));
    var name = credentials.user().replace(USER_PREFIX, "");
    report.addCertificate(name, "node", credentials.identity().certificate().getNotAfter().toInstant());
    if (!installation.isAgentRunning()) {
      report.problem(Health.DEGRADED,
          "The agent on this machine is not running; see \"systemctl status keelson-agent\".");
    }
    return name;
  }
}
