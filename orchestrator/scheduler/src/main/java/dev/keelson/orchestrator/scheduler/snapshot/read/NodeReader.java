package dev.keelson.orchestrator.scheduler.snapshot.read;

import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.pod.NodeFeatures;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import dev.keelson.orchestrator.scheduler.snapshot.node.Resources;
import dev.keelson.orchestrator.scheduler.snapshot.node.Taint;
import dev.keelson.orchestrator.types.core.v1.ContainerImage;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.Quantity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads what the scheduler needs of a node. */
public final class NodeReader {
  private NodeReader() {}

  public static NodeFacts read(Node node) {
    var spec = node.spec();
    var allocatable = Amounts.of(node.status().allocatable());
    var podsMax = allocatable.find("pods").orElse(Quantity.ZERO).value();
    var taints = spec.taints().stream().map(taint -> new Taint(taint.key(), taint.value(), taint.effect())).toList();
    return new NodeFacts(node.name(), Map.copyOf(node.metadata().labels()), taints, spec.unschedulable(),
        Resources.of(allocatable), (int) podsMax, images(node.status().images()), NodeFeatures.missingOn(node));
  }

  private static Map<String, Long> images(List<ContainerImage> images) {
    var bytes = new HashMap<String, Long>();
    for (var image : images) {
      image.names().forEach(name -> bytes.put(name, image.sizeBytes()));
    }
    return Map.copyOf(bytes);
  }
}
