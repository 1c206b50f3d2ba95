package dev.keelson.agent.eviction;

import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.cgroup.Usage;
import dev.keelson.agent.linux.Footprint;
import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.node.machine.Capacity;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.agent.node.machine.ResourceMeter;
import dev.keelson.agent.runtime.gc.GarbageCollector;
import dev.keelson.agent.stats.DiskUsage;
import dev.keelson.agent.stats.PodDiskUsage;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the resource usage of the local node and its pods for the {@link Evictor}.
 *
 * @param running the node's pods that have not terminated, with their status
 */
public record LocalNodeView(ResourceMeter gauge, PodCgroups cgroups, DiskUsage disk, GarbageCollector garbageCollector,
    Supplier<Collection<Pod>> running) implements NodeView {
  private static final Logger LOG = LoggerFactory.getLogger(LocalNodeView.class);

  /** For memory, reports what is left in the cgroup of all pods if that is less than the machine has available. */
  @Override
  public Map<Resource, Capacity> capacities() throws IOException {
    var capacities = gauge.read();
    var memory = capacities.get(Resource.MEMORY);
    var pods = cgroups.usage().map(Usage::memory);
    if (memory != null && pods.isPresent() && pods.get().limitBytes() > 0) {
      long left = Math.max(0, pods.get().limitBytes() - pods.get().workingSetBytes());
      if (left < memory.available()) {
        capacities.put(Resource.MEMORY, new Capacity(left, pods.get().limitBytes()));
      }
    }
    return capacities;
  }

  @Override
  public Collection<Pod> pods() {
    return running.get();
  }

  @Override
  public List<Victim> candidates(Resource resource) {
    return switch (resource) {
      case MEMORY -> byCgroupUsage(usage -> usage.memory().workingSetBytes());
      case PROCESSES -> byCgroupUsage(Usage::pids);
      case DISK, IMAGE_DISK -> byDiskUsage(Footprint::bytes);
      case FILES, IMAGE_FILES -> byDiskUsage(Footprint::files);
    };
  }

  private List<Victim> byCgroupUsage(ToLongFunction<Usage> amount) {
    var victims = new ArrayList<Victim>();
    for (var pod : pods()) {
      try {
        victims.add(new Victim(pod, used(pod, amount)));
      } catch (IOException | RuntimeException failed) {
        LOG.atWarn().addKeyValue("pod", pod.uid())
            .log("Failed to read the pod's usage, so it is not considered for eviction: {}", failed.toString());
      }
    }
    return victims;
  }

  private Consumption used(Pod pod, ToLongFunction<Usage> amount) throws IOException {
    var usages = cgroups.containerUsages(pod);
    var byContainer = new HashMap<String, Long>();
    for (var container : pod.status().containerStatuses()) {
      var usage = usages.get(id(container));
      if (usage != null) {
        byContainer.put(container.name(), amount.applyAsLong(usage));
      }
    }
    return new Consumption(cgroups.usage(pod).map(amount::applyAsLong).orElse(0L), byContainer);
  }

  /** Returns the ID without the prefix, such as {@code containerd://}. */
  private static String id(ContainerStatus status) {
    var id = status.containerID();
    return id.substring(id.lastIndexOf('/') + 1);
  }

  private List<Victim> byDiskUsage(ToLongFunction<Footprint> amount) {
    var pods = List.copyOf(pods());
    var written = diskUsage(pods);
    return IntStream.range(0, pods.size())
        .mapToObj(i -> new Victim(pods.get(i), consumption(written.get(i), amount))).toList();
  }

  private static Consumption consumption(PodDiskUsage written, ToLongFunction<Footprint> amount) {
    var byContainer = new HashMap<String, Long>();
    written.containers().forEach((name, footprint) -> byContainer.put(name, amount.applyAsLong(footprint)));
    return new Consumption(amount.applyAsLong(written.total()), byContainer);
  }

  @Override
  public void reclaimDisk() {
    garbageCollector.reclaim();
  }

  @Override
  public List<PodDiskUsage> diskUsage(List<Pod> pods) {
    return disk.verifiedUsage(pods, cgroups, new NativeLinux());
  }

  @Override
  public Optional<String> volumeExcess(Pod pod) throws IOException {
    return disk.sizeLimitViolation(pod);
  }
}
