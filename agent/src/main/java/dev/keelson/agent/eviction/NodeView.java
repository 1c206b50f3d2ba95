package dev.keelson.agent.eviction;

import dev.keelson.agent.node.machine.Capacity;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.agent.stats.PodDiskUsage;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What an {@link Evictor} needs to know about its node. Only the evictor's worker calls it; calls may block. */
interface NodeView {
  Map<Resource, Capacity> capacities() throws IOException;

  /** Returns the pods that have not terminated. */
  Collection<Pod> pods();

  /** Returns the usage of each pod. Expensive: called only when a pod must be evicted. */
  List<Victim> candidates(Resource resource);

  /** Frees disk space without stopping any pod. */
  void reclaimDisk();

  /** Returns the disk usage of each pod, in the same order. */
  List<PodDiskUsage> diskUsage(List<Pod> pods);

  /** Returns the eviction message if a volume of the pod exceeds its size limit. */
  Optional<String> volumeExcess(Pod pod) throws IOException;
}
