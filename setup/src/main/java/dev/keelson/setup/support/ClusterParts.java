package dev.keelson.setup.support;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.Causes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.operations.status.MemberRoutes;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.serving.http.client.UrlClient;
import dev.keelson.setup.config.MachineConfig;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the parts that the servers report. Objects are cut to a few fields: specs and annotations hold secrets. */
final class ClusterParts {
  private static final int OBJECTS_MAX = 2_000;
  private static final int AGENTS_MAX = 10;

  /** The servers, by URL. */
  private final Map<String, Transport> servers;
  /** A server that responds. */
  private final Transport best;

  ClusterParts(Map<String, Transport> servers, Transport best) {
    this.servers = servers;
    this.best = best;
  }

  List<Part> serverParts() {
    var parts = new ArrayList<Part>();
    servers.forEach((url, server) -> {
      var name = url.replaceFirst(".*://", "").replaceAll("[^\\w.-]+", "_");
      parts.add(new Part("metrics/server-" + name + ".txt", () -> fetch(server, "/metrics")));
      parts.add(new Part("cluster/readyz-" + name + ".txt", () -> fetch(server, "/readyz?verbose")));
    });
    parts.add(new Part("cluster/members.json", () -> new RestClient(best).read(MemberRoutes.STATUS).toPrettyString()));
    parts.add(table("nodes", "/metadata/name", "/metadata/labels", "/spec/unschedulable", "/spec/taints",
        "/spec/podCIDRs", "/status/addresses", "/status/allocatable", "/status/conditions", "/status/nodeInfo"));
    parts.add(table("pods", "/metadata/namespace", "/metadata/name", "/spec/nodeName", "/status/phase",
        "/status/reason", "/status/conditions"));
    parts.add(table("events", "/lastTimestamp", "/eventTime", "/type", "/reason", "/involvedObject/kind",
        "/involvedObject/namespace", "/involvedObject/name", "/count", "/message"));
    return parts;
  }

  /** The metrics of the first few nodes, beginning with those that are not Ready. */
  List<Part> agentParts() {
    try {
      return list("nodes").path("items").valueStream().map(Node::of)
          .sorted(Comparator.comparing(node -> node.status().isTrue("Ready"))).limit(AGENTS_MAX).map(Node::name)
          .map(name -> new Part("metrics/agent-" + name + ".txt",
              () -> fetch(best, "/api/v1/nodes/" + name + "/proxy/metrics")))
          .toList();
    } catch (Refusal | Unreachable failed) {
      return List.of(Part.missing("metrics/agent-*.txt", "cannot list the nodes: " + failed.getMessage()));
    }
  }

  /** The metrics of this machine's member, which are also served while the API server waits for a quorum. */
  static Part storePart(MachineConfig config) {
    Callable<String> metrics = () -> {
      var url = Stream.of(config.server("listen-metrics-urls").orElse(""),
              config.server("listen-client-urls").orElse("http://localhost:2379"))
          .flatMap(urls -> Stream.of(urls.split(",", -1))).filter(each -> each.startsWith("http://")).findFirst()
          .orElseThrow(() -> new IOException("the store has no http:// URL; set listen-metrics-urls"));
      try {
        // No timeouts: --timeout limits each part.
        return Part.head(new UrlClient(Duration.ZERO, Duration.ZERO).get(URI.create(url).resolve("/metrics")));
      } catch (IOException unreachable) {
        throw new IOException(url + ": " + Causes.describeConnectionError(unreachable), unreachable);
      }
    };
    return new Part("metrics/store.txt", metrics);
  }

  private static String fetch(Transport server, String path) throws IOException {
    var response = server.open(new Transport.Request("GET", path, "", new byte[0]));
    return (response.status() == 200 ? "" : "HTTP " + response.status() + "\n") + Part.head(response.body());
  }

  private JsonNode list(String resource) {
    return new RestClient(best).read("/api/v1/" + resource + "?limit=" + OBJECTS_MAX);
  }

  /** A line for each object, with tabs between its fields. */
  private Part table(String resource, String... fields) {
    return new Part("cluster/" + resource + ".tsv", () -> {
      var list = list(resource);
      var text = new StringBuilder(String.join("\t", fields)).append('\n');
      for (var object : list.path("items")) {
        text.append(Stream.of(fields).map(object::at)
            .map(value -> value.isContainerNode() ? value.toString() : value.asText("").replaceAll("\\s", " "))
            .collect(Collectors.joining("\t", "", "\n")));
      }
      return text + (list.at("/metadata/continue").asText().isEmpty() ? "" : "[cut at " + OBJECTS_MAX + " objects]\n");
    });
  }
}
