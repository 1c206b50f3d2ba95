package dev.keelson.agent.device.plugin;

import dev.keelson.agent.metrics.Timer;
import dev.keelson.serving.metrics.Family;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/** Chooses a container's devices, allocates them through their plugin, and records them. Thread-safe; blocks. */
final class Allocator {
  private final DevicePlugins plugins;
  private final Checkpoint checkpoint;
  private final InstantSource clock;
  /** One lock per resource. Plugins rely on it too, because kubelet never allocates concurrently. */
  private final Map<String, Lock> locks = new ConcurrentHashMap<>();
  private final Timer durations = new Timer("kubelet_device_plugin_alloc_duration_seconds",
      "Duration of Allocate calls to device plugins.", Timer.DEFAULT_BUCKETS, "resource_name");

  Allocator(DevicePlugins plugins, Checkpoint checkpoint, InstantSource clock) {
    this.plugins = plugins;
    this.checkpoint = checkpoint;
    this.clock = clock;
  }

  Optional<Allocation> find(String podUid, Request request) {
    return checkpoint.of(podUid).stream().filter(each -> each.belongsTo(request.container(), request.resource()))
        .findFirst();
  }

  /** Returns the resource, if its plugin is registered. */
  Resource require(String name) throws AllocationFailure {
    return plugins.find(name).filter(resource -> resource.plugin().isPresent()).orElseThrow(() ->
        AllocationFailure.temporary("the device plugin of " + name + " is not registered; check that it runs on this"
            + " node"));
  }

  /** @param all the requests of the pod */
  Allocation allocate(String podUid, Request request, List<Request> all)
      throws AllocationFailure, InterruptedException {
    var lock = locks.computeIfAbsent(request.resource(), _ -> new ReentrantLock(true));
    if (!lock.tryLock(plugins.timeouts().call().toMillis(), TimeUnit.MILLISECONDS)) {
      throw AllocationFailure.temporary("the device plugin of " + request.resource() + " is busy with other pods");
    }
    try {
      var resource = require(request.resource());
      var plugin = resource.plugin().orElseThrow();
      var ids = choose(resource, podUid, request, all);
      DeviceEdits edits;
      try (var _ = durations.start(clock, resource.name())) {
        edits = plugin.allocate(ids);
      }
      var allocation = new Allocation(request.container(), resource.name(), ids, true, plugin.needsPreStart(), edits);
      checkpoint.put(podUid, allocation);
      return allocation;
    } finally {
      lock.unlock();
    }
  }

  /** Chooses the pod's own devices that no concurrent container needs, then the plugin's preferred ones, then any. */
  private List<String> choose(Resource resource, String podUid, Request request, List<Request> all)
      throws AllocationFailure {
    var name = resource.name();
    var busy = Checkpoint.ids(all.stream().filter(other -> !other.equals(request) && other.overlaps(request))
        .flatMap(other -> find(podUid, other).stream()), name);
    var reused = Stream.concat(find(podUid, request).stream(), checkpoint.of(podUid).stream())
        .filter(each -> each.resource().equals(name)).flatMap(each -> each.ids().stream()).distinct()
        .filter(id -> resource.isHealthy(id) && !busy.contains(id)).limit(request.count()).toList();
    long missing = request.count() - reused.size();
    if (missing == 0) {
      return reused;
    }
    var taken = Checkpoint.ids(checkpoint.all(), name);
    var free = resource.healthy().stream().filter(id -> !taken.contains(id)).toList();
    if (free.size() < missing) {
      throw resource.shortage(missing, free.size());
    }
    var chosen = new LinkedHashSet<>(reused);
    resource.plugin().orElseThrow()
        .preferred(Stream.concat(reused.stream(), free.stream()).toList(), reused, (int) request.count())
        .stream().filter(new HashSet<>(free)::contains).forEach(chosen::add);
    chosen.addAll(free);
    return chosen.stream().limit(request.count()).toList();
  }

  Family durations() {
    return durations.family();
  }
}
