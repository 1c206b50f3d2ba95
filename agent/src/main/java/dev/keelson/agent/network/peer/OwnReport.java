package dev.keelson.agent.network.peer;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.liveness.PeerReports;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's report on the pod network, in the annotations that {@link PeerReports} reads.
 *
 * @param responding the nodes whose pods have responded; a node in neither set has no verdict yet
 */
record OwnReport(boolean takesPart, List<Node> neighbours, Set<String> responding, Set<String> silent) {
  private static final Logger LOG = LoggerFactory.getLogger(OwnReport.class);

  /** Writes the report to the Node, and returns whether that has succeeded. */
  boolean publish(Node self, ApiClient client) {
    var wanted = Map.of(PeerReports.UNREACHABLE, takesPart ? unreachable(self) : "",
        PeerReports.LISTENING, takesPart ? PeerReports.bootMarker(self) : "");
    if (wanted.entrySet().stream().allMatch(each -> self.annotation(each.getKey()).equals(each.getValue()))) {
      return true;
    }
    var body = Node.empty();
    var annotations = body.editMetadata().editAnnotations();
    wanted.forEach((name, value) -> {
      if (value.isEmpty()) {
        annotations.putNull(name);
      } else {
        annotations.put(name, value);
      }
    });
    try {
      client.patch(Node.TYPE, ObjectKey.of(self), Patch.merge(body));
      return true;
    } catch (Refusal | Unreachable failed) {
      LOG.debug("Failed to report on the pod network; will retry: {}", failed.getMessage());
      return false;
    }
  }

  /** A name stays in the report until its node responds, also across a restart and while that node is not Ready. */
  private String unreachable(Node self) {
    var names = new HashSet<>(List.of(self.annotation(PeerReports.UNREACHABLE).split(",", -1)));
    names.removeAll(responding);
    names.addAll(silent);
    return neighbours.stream().map(Node::name).filter(names::contains).sorted().collect(Collectors.joining(","));
  }
}
