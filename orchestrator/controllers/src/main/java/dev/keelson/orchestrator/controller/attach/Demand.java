package dev.keelson.orchestrator.controller.attach;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.volume.CsiVolume;
import java.util.List;
import java.util.stream.Stream;

/** A volume that has to be attached to a node, with the node's pods that need it. */
record Demand(CsiVolume volume, List<ObjectNode> pods) {
  Demand plus(Demand other) {
    return new Demand(volume, Stream.concat(pods.stream(), other.pods.stream()).distinct().toList());
  }

  /** Whether the volume may be attached to only one node at a time. */
  boolean isExclusive() {
    return volume.spec().path("accessModes").valueStream().map(JsonNode::asText)
        .noneMatch(mode -> mode.equals("ReadWriteMany") || mode.equals("ReadOnlyMany"));
  }

  /** A message in Kubernetes' form, which has the space also before an empty suffix. */
  String message(String prefix, String suffix) {
    return prefix + " for volume \"" + volume.name() + "\" " + suffix;
  }
}
