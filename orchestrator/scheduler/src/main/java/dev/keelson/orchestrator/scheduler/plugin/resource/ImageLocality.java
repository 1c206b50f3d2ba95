package dev.keelson.orchestrator.scheduler.plugin.resource;

import dev.keelson.orchestrator.scheduler.plugin.Score;
import dev.keelson.orchestrator.scheduler.plugin.Scores;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Prefers nodes that already have the pod's images. Images count more if many nodes have them. */
public final class ImageLocality implements Score {
  private static final long MIB = 1 << 20;

  /** Smaller images do not count (kube-scheduler's thresholds). */
  private static final long MIN_BYTES = 23 * MIB;
  private static final long MAX_BYTES_PER_CONTAINER = 1_000 * MIB;

  @Override
  public String name() {
    return "ImageLocality";
  }

  @Override
  public long[] of(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
    var images = pod.demand().images();
    var nodesHaving = nodesHaving(images, snapshot);
    return nodesHaving.isEmpty()
        ? Scores.skip()
        : Scores.each(feasible, node -> score(images, node, nodesHaving, snapshot.size()));
  }

  private static Map<String, Integer> nodesHaving(List<String> images, Snapshot snapshot) {
    var counts = new HashMap<String, Integer>();
    for (var image : Set.copyOf(images)) {
      for (var node : snapshot.nodes()) {
        if (node.facts().imageBytes().containsKey(image)) {
          counts.merge(image, 1, Integer::sum);
        }
      }
    }
    return counts;
  }

  private static long score(List<String> images, NodeInfo node, Map<String, Integer> nodesHaving, int nodes) {
    var bytes = 0L;
    for (var image : images) {
      var size = node.facts().imageBytes().get(image);
      bytes += size == null ? 0 : (long) (size * ((double) nodesHaving.getOrDefault(image, 0) / nodes));
    }
    var maxBytes = MAX_BYTES_PER_CONTAINER * images.size();
    var counted = Math.clamp(bytes, MIN_BYTES, maxBytes);
    return Score.MAX_SCORE * (counted - MIN_BYTES) / (maxBytes - MIN_BYTES);
  }
}
