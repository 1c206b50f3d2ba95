package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;

/** Keeps the cluster's network settings in the annotations of each node. Runs on ControlLoop workers. */
public final class NodeNetworkController implements Controller {
  public static final String NAME = "node-network";

  private final ApiClient client;
  private final Lister<Node> nodes;
  private final ClusterNetwork network;

  public NodeNetworkController(ControllerContext context, ClusterNetwork network) {
    this.client = context.client();
    this.nodes = context.informers().of(Node.TYPE);
    this.network = network;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(Node.TYPE);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    nodes.get(key).ifPresent(node -> {
      var changes = network.changedAnnotations(node);
      if (!changes.isEmpty()) {
        var body = Node.empty();
        body.editMetadata().setUid(node.uid()).setAnnotations(changes);
        client.patch(Node.TYPE, key, Patch.strategic(body));
      }
    });
    return Outcome.SETTLED;
  }
}
