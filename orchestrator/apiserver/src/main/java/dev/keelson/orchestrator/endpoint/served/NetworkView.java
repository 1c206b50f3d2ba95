package dev.keelson.orchestrator.endpoint.served;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.PodNetworking;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;

/**
 * The reduced view of pods for the agents' service account. That account lists all pods for network policies, and every
 * node can act as it, but a node may read only its own pods in full.
 */
record NetworkView(Versions whole) implements Versions {
  @Override
  public boolean hidesFields() {
    return true;
  }

  @Override
  public ObjectNode toStored(ObjectNode object) {
    throw new IllegalStateException("this view of pods supports only list and watch");
  }

  @Override
  public ObjectNode fromStored(ObjectNode object) {
    var pod = whole.fromStored(object);
    PodNetworking.trim(Pod.of(pod));
    return pod;
  }

  @Override
  public List<ObjectNode> fromStored(List<ObjectNode> objects) {
    return objects.stream().map(this::fromStored).toList();
  }
}
