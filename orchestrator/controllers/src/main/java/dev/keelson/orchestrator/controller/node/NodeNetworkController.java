package dev.keelson.orchestrator.controller.node;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.value.ClusterNetwork;

/** Keeps the cluster's network settings in the annotations of each node. */
public final class NodeNetworkController implements Controller {
  public static final String NAME = "node-network";

  private final ApiClient client;
  private final Indexer nodes;
  private final ClusterNetwork network;

  public NodeNetworkController(ControllerContext context, ClusterNetwork network) {
    this.client = context.client();
    this.nodes = context.informers().of(ResourceTypes.NODES);
    this.network = network;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(ResourceTypes.NODES);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    nodes.get(key).ifPresent(node -> {
      var changes = network.changedAnnotations(node);
      if (!changes.isEmpty()) {
        var body = JsonNodeFactory.instance.objectNode();
        body.putObject("metadata").put("uid", Metadata.uid(node)).set("annotations", changes);
        client.patch(ResourceTypes.NODES, key, Patch.strategic(body));
      }
    });
    return Outcome.SETTLED;
  }
}
