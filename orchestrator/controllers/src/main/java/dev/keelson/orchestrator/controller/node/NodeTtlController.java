package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.List;

/** Annotates nodes with how long they may cache objects: the more nodes, the longer. Runs on ControlLoop workers. */
public final class NodeTtlController implements Controller {
  private static final String ANNOTATION = "node.alpha.kubernetes.io/ttl";

  /** Kubernetes' steps: they overlap, so that small changes of the number of nodes have no effect. */
  private static final List<Step> STEPS = List.of(new Step(0, 100, 0), new Step(90, 500, 15), new Step(450, 1_000, 30),
      new Step(900, 2_000, 60), new Step(1_800, Integer.MAX_VALUE, 300));

  private record Step(int nodesMin, int nodesMax, int seconds) {}

  private final ApiClient client;
  private final Lister<Node> nodes;

  public NodeTtlController(ControllerContext context) {
    this.client = context.client();
    this.nodes = context.informers().of(Node.TYPE);
  }

  @Override
  public String name() {
    return "ttl";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(Node.TYPE);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    nodes.get(key).ifPresent(node -> {
      var currentTtl = node.annotation(ANNOTATION);
      var wanted = String.valueOf(seconds(nodes.size(), currentTtl));
      if (!currentTtl.equals(wanted)) {
        var body = Node.empty();
        body.editMetadata().editAnnotations().put(ANNOTATION, wanted);
        client.patch(Node.TYPE, key, Patch.merge(body));
      }
    });
    return Outcome.SETTLED;
  }

  /** Returns the TTL for a cluster size, and keeps the current value while its step still applies. */
  static int seconds(int nodeCount, String currentTtl) {
    var fitting = STEPS.stream().filter(step -> step.nodesMin <= nodeCount && nodeCount <= step.nodesMax).toList();
    return fitting.stream().filter(step -> String.valueOf(step.seconds).equals(currentTtl)).findFirst()
        .orElseGet(fitting::getFirst).seconds;
  }
}
