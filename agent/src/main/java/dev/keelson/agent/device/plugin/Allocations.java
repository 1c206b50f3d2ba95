package dev.keelson.agent.device.plugin;

import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.serving.metrics.Family;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks which containers have which devices of device plugins. Thread-safe, if only one thread at a time acts for a
 * pod. The methods that throw {@link AllocationFailure} block.
 */
public final class Allocations {
  private final DevicePlugins plugins;
  private final Checkpoint checkpoint;
  private final Allocator allocator;
  private final InstantSource clock;
  private final Set<String> restoredPods;
  /** The requests of the pods that wait for devices, by pod UID. */
  private final Map<String, List<Request>> waiting = new ConcurrentHashMap<>();
  /** When each pod first failed to get devices from a registered plugin, by pod UID. */
  private final Map<String, Instant> failingSince = new ConcurrentHashMap<>();

  /** @param directory the checkpoint's directory, which is created with the first allocation */
  public Allocations(Path directory, DevicePlugins plugins, InstantSource clock) throws IOException {
    this.plugins = plugins;
    this.checkpoint = new Checkpoint(directory);
    this.allocator = new Allocator(plugins, checkpoint, clock);
    this.clock = clock;
    this.restoredPods = checkpoint.podUids();
    checkpoint.all().map(Allocation::resource).forEach(plugins::remember);
  }

  /** Records a running container's devices if the checkpoint lacks them. Must precede the admission of any pod. */
  public void recover(String podUid, String container, String resource, List<String> ids) {
    if (checkpoint.of(podUid).stream().noneMatch(each -> each.belongsTo(container, resource))) {
      checkpoint.putInMemory(podUid, new Allocation(container, resource, ids, false, false, DeviceEdits.NONE));
      plugins.remember(resource);
    }
  }

  /** Returns the pod's requests for resources of device plugins. */
  List<Request> requests(Pod pod) {
    return plugins.isEmpty() ? List.of()
        : Request.of(pod).stream().filter(request -> plugins.find(request.resource()).isPresent()).toList();
  }

  /**
   * Allocates a pod's devices; called before each sandbox is created. Even a pod that has devices waits for their
   * plugins, because after a reboot the devices may not be set up yet. Devices that are no longer healthy are replaced.
   */
  public void allocate(Pod pod) throws AllocationFailure, InterruptedException {
    var requests = requests(pod);
    if (requests.isEmpty()) {
      return;
    }
    var uid = pod.uid();
    waiting.put(uid, requests);
    for (var request : requests) {
      var resource = allocator.require(request.resource());
      if (allocator.find(uid, request).filter(Allocation::complete)
          .filter(existing -> existing.ids().stream().allMatch(resource::isHealthy)).isEmpty()) {
        allocateOrGiveUp(uid, request, requests);
      }
    }
    waiting.remove(uid);
    failingSince.remove(uid);
  }

  /** Makes a failure permanent after the grace period: shortages usually pass, but the node may be broken. */
  private void allocateOrGiveUp(String uid, Request request, List<Request> all)
      throws AllocationFailure, InterruptedException {
    try {
      var _ = allocator.allocate(uid, request, all);
    } catch (AllocationFailure failed) {
      var deadline = failingSince.computeIfAbsent(uid, _ -> clock.instant()).plus(plugins.timeouts().grace());
      throw clock.instant().isAfter(deadline) ? AllocationFailure.permanent(failed.text()) : failed;
    }
  }

  /** Returns a starting container's devices. Needs the plugin only for PreStartContainer or a missing allocation. */
  public List<Allocation> beforeStart(Pod pod, String container) throws AllocationFailure, InterruptedException {
    var uid = pod.uid();
    var requests = requests(pod);
    var allocations = new ArrayList<Allocation>();
    for (var request : requests) {
      if (request.container().equals(container)) {
        var existing = allocator.find(uid, request).filter(Allocation::complete);
        var allocation = existing.isPresent() ? existing.get() : allocator.allocate(uid, request, requests);
        if (plugins.find(request.resource()).flatMap(Resource::plugin).map(PluginConnection::needsPreStart)
            .orElse(allocation.preStart())) {
          allocator.require(request.resource()).plugin().orElseThrow().preStart(allocation.ids());
        }
        allocations.add(allocation);
      }
    }
    return allocations;
  }

  public List<Allocation> of(String podUid) {
    return checkpoint.of(podUid);
  }

  /** Releases the devices of a terminated pod. */
  public void release(String podUid) {
    checkpoint.remove(podUid);
    waiting.remove(podUid);
    failingSince.remove(podUid);
  }

  /** Releases the devices of pods that were deleted while no agent ran. */
  public void releaseOthers(Collection<String> known) {
    restoredPods.stream().filter(uid -> !known.contains(uid)).forEach(this::release);
  }

  /** Handles an update of this node's Node object. */
  public void nodeChanged(Node node) {
    plugins.forgetExpired(node, name -> checkpoint.all().anyMatch(each -> each.resource().equals(name))
        || waiting.values().stream().flatMap(List::stream).anyMatch(each -> each.resource().equals(name)));
  }

  public DevicePlugins plugins() {
    return plugins;
  }

  public List<Family> families() {
    return List.of(allocator.durations());
  }
}
