package dev.keelson.agent.eviction;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.node.machine.Capacity;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.agent.stats.PodDiskUsage;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What an {@link Evictor} needs to know about its node. Calls come from one thread, and may block. */
interface NodeView {
  Map<Resource, Capacity> capacities() throws IOException;

  /** Those that have not ended. */
  Collection<ObjectNode> pods();

  /** What each of them uses. Costly: asked only when one has to go. */
  List<Victim> victims(Resource resource);

  /** Frees what it can without ending anything. */
  void reclaimDisk();

  /** What each of these has written, in the same order. */
  List<PodDiskUsage> written(List<ObjectNode> pods);

  /** Why a pod must go because of one of its volumes, if there is such a reason. */
  Optional<String> volumeExcess(ObjectNode pod) throws IOException;
}
