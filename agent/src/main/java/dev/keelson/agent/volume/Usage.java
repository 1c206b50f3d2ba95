package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.FileTree;
import dev.keelson.orchestrator.value.Quantity;
import java.io.IOException;
import java.util.Optional;

/** Checks the {@code sizeLimit} of {@code emptyDir}s on disk. For those in memory, the kernel enforces it. */
final class Usage {
  private Usage() {}

  /** Why the pod has to go, when one of its directories has outgrown its {@code sizeLimit}; in kubelet's words. */
  static Optional<String> excess(PodDirectory directory, ObjectNode pod) throws IOException {
    for (var volume : pod.path("spec").path("volumes")) {
      var limit = volume.path("emptyDir").path("sizeLimit").asText("");
      boolean onDisk = volume.path("emptyDir").path("medium").asText("").isEmpty();
      if (onDisk && !limit.isEmpty() && isOver(directory, volume, Quantity.parse(limit).value())) {
        return Optional.of("Usage of EmptyDir volume \"" + volume.path("name").asText() + "\" exceeds the limit \""
            + limit + "\". ");
      }
    }
    return Optional.empty();
  }

  private static boolean isOver(PodDirectory directory, JsonNode volume, long limitBytes) throws IOException {
    var place = directory.volume(EmptyDir.KIND, volume.path("name").asText());
    return limitBytes > 0 && FileTree.footprint(place).bytes() > limitBytes;
  }
}
