package dev.keelson.agent.csi.mount;

import dev.keelson.agent.csi.CsiDrivers;
import dev.keelson.agent.csi.CsiFailure;
import dev.keelson.agent.plugin.PluginDirectories;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.orchestrator.client.ApiClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Mounts and unmounts the CSI volumes of this node's pods. Callers set the desired state and a worker for each volume
 * reconciles it, so only the {@code await...} methods wait for a driver. Thread-safe.
 */
public final class CsiVolumes implements AutoCloseable {
  private final MountContext services;
  private final Statistics statistics;

  /** Guards the fields below, and the workers. Never held during a CSI call or an API request. */
  private final Object lock = new Object();
  private final Map<VolumeId, VolumeWorker> workers = new HashMap<>();
  private final Map<String, List<VolumeUse>> usesByPod = new HashMap<>();

  /** Uids of pods that are not going to start. */
  private final Set<String> abandoned = new HashSet<>();

  /** Until all pods are known, a volume that an earlier agent has staged may still be needed. */
  private boolean podsKnown;

  /** Finds what an earlier agent has mounted; {@code pods} has a directory for each pod. */
  public CsiVolumes(Path pods, PluginDirectories plugins, ApiClient client, ReferencedObjects objects, String node,
      VolumeHost host, InstantSource clock) throws IOException {
    var layout = new Layout(pods, plugins);
    var drivers = new CsiDrivers(client, node, clock, this::driverRegistered);
    this.services = new MountContext(drivers, new ApiLookup(client, objects, node), new MountRecords(layout, node),
        host, clock);
    this.statistics = new Statistics(services);
    var found = new Recovery(layout);
    found.attached.forEach(volume -> drivers.inUse().restore(volume.uniqueName()));
    found.stagings.forEach(staging -> worker(staging.volume()).mounter.restore(staging));
    for (var publication : found.publications) {
      add(publication);
      worker(publication.volume()).mounter.restore(publication);
    }
  }

  public CsiDrivers drivers() {
    return services.drivers();
  }

  private VolumeWorker worker(VolumeId id) {
    return workers.computeIfAbsent(id, _ -> new VolumeWorker(services, id, lock, this::onUnpublished, () -> {
      workers.remove(id);
      drivers().inUse().remove(id.uniqueName());
    }));
  }

  private VolumeUse add(Publication publication) {
    var use = new VolumeUse(publication);
    usesByPod.computeIfAbsent(publication.podUid(), _ -> new ArrayList<>()).add(use);
    worker(publication.volume()).uses.add(use);
    return use;
  }

  private void onUnpublished(VolumeUse use) {
    var podUid = use.publication.podUid();
    var others = uses(podUid);
    others.remove(use);
    if (others.isEmpty()) {
      usesByPod.remove(podUid);
      services.host().released(podUid);
    }
  }

  private List<VolumeUse> uses(String podUid) {
    return usesByPod.getOrDefault(podUid, List.of());
  }

  private void driverRegistered(String driver) {
    synchronized (lock) {
      workers.values().stream().filter(worker -> worker.id.driver().equals(driver))
          .filter(worker -> podsKnown || !worker.uses.isEmpty()).forEach(VolumeWorker::retryNow);
    }
  }

  /** Unstages the volumes that an earlier agent has left without a pod. */
  public void allPodsKnown() {
    synchronized (lock) {
      podsKnown = true;
      workers.values().stream().filter(worker -> worker.uses.isEmpty()).forEach(VolumeWorker::retryNow);
    }
  }

  /**
   * Requests that a volume be mounted or, if it is mounted, expanded and republished as needed.
   *
   * @param starting whether the pod will wait for the volume, as opposed to using it already
   * @return the path where the volume will be mounted
   */
  public Path request(PodVolume volume, boolean starting) throws CsiFailure {
    var publication = volume.publication();
    var target = services.layout().target(publication);
    synchronized (lock) {
      var use = uses(publication.podUid()).stream()
          .filter(each -> services.layout().target(each.publication).equals(target)).findFirst()
          .orElseGet(() -> add(publication));
      if (!use.publication.equals(publication)) {
        throw new CsiFailure("the pod has another CSI volume named \"" + publication.name() + "\"");
      }
      use.wanted = Optional.of(volume);
      use.names.add(volume.name());
      if (use.released || (starting && !use.starting)) {
        use.released = false;
        use.starting = starting;
        use.mounted = false;
        use.schedule.resetAndTrigger();
      }
      use.schedule.trigger();
      worker(publication.volume()).wake();
    }
    return target;
  }

  /** Whether a pod can start with this volume without another {@link #request}. */
  public boolean isReady(String podUid, String name) {
    return find(podUid, name, use -> use.starting && use.mounted).isPresent();
  }

  /** Returns the driver of a pod's volume, if the volume has been requested. */
  public Optional<String> driver(String podUid, String name) {
    return find(podUid, name, _ -> true).map(publication -> publication.volume().driver());
  }

  public boolean isMounted(String podUid, String name) {
    return find(podUid, name, use -> use.mounted).isPresent();
  }

  private Optional<Publication> find(String podUid, String name, Predicate<VolumeUse> condition) {
    synchronized (lock) {
      return uses(podUid).stream().filter(use -> use.names.contains(name)).filter(condition)
          .map(use -> use.publication).findFirst();
    }
  }

  /**
   * Waits until the named volumes are mounted. Ignores those that were not requested. Failures are recorded as events.
   */
  public void awaitMounted(String podUid, Collection<String> names, Duration limit)
      throws CsiFailure, InterruptedException {
    synchronized (lock) {
      await(() -> abandoned.contains(podUid) || isOverLimit(podUid) || missing(podUid, names, _ -> true).isEmpty(),
          limit);
      var missing = missing(podUid, names, _ -> true);
      if (!missing.isEmpty()) {
        throw new CsiFailure("Unable to attach or mount volumes: unmounted volumes=[" + missing
            + "], unattached volumes=[" + missing(podUid, names, use -> use.unattachedSince.isPresent())
            + "], failed to process volumes=[]: "
            + (abandoned.contains(podUid) ? "context canceled" : "timed out waiting for the condition"));
      }
    }
  }

  /** Whether the pod waits for a volume that exceeds the node's attach limit, and so should run elsewhere. */
  public boolean isOverLimit(String podUid) {
    synchronized (lock) {
      return uses(podUid).stream().anyMatch(use -> use.isAwaited() && use.overLimit);
    }
  }

  private String missing(String podUid, Collection<String> names, Predicate<VolumeUse> condition) {
    return String.join(" ", uses(podUid).stream().filter(VolumeUse::isAwaited).filter(condition)
        .flatMap(use -> use.names.stream()).filter(names::contains).sorted().toList());
  }

  private void await(BooleanSupplier condition, Duration limit) throws InterruptedException {
    var end = services.clock().instant().plus(limit);
    for (var left = limit; left.isPositive() && !condition.getAsBoolean();
        left = Duration.between(services.clock().instant(), end)) {
      lock.wait(left.toMillis() + 1);
    }
  }

  /** Aborts {@link #awaitMounted} for a pod that is not going to start. A {@link #release} must follow. */
  public void abandon(String podUid) {
    synchronized (lock) {
      abandoned.add(podUid);
      if (usesByPod.containsKey(podUid)) {
        lock.notifyAll();
      }
    }
  }

  /**
   * Requests that a pod's volumes be unpublished, with retries until that succeeds.
   *
   * @return whether none is left, so that the pod's directory can be deleted
   * @throws IOException if that directory contains what may be a driver's data
   */
  public boolean release(String podUid) throws IOException {
    synchronized (lock) {
      abandoned.remove(podUid);
      for (var use : uses(podUid)) {
        if (!use.released) {
          use.released = true;
          use.mounted = false;
          use.unpublishFailure = Optional.empty();
          use.schedule.resetAndTrigger();
          worker(use.publication.volume()).wake();
        }
      }
      if (usesByPod.containsKey(podUid)) {
        return false;
      }
    }
    services.records().deleteLeftovers(podUid);
    return true;
  }

  /** Whether any volume is requested for the pod, or may be published for it. */
  public boolean has(String podUid) {
    synchronized (lock) {
      return usesByPod.containsKey(podUid);
    }
  }

  /** Waits until the volumes of a released pod are unpublished, or one attempt has failed. */
  public void awaitReleased(String podUid, Duration limit) throws CsiFailure, InterruptedException {
    synchronized (lock) {
      await(() -> uses(podUid).stream().allMatch(use -> use.unpublishFailure.isPresent()), limit);
      if (!uses(podUid).isEmpty()) {
        var use = uses(podUid).getFirst();
        throw new CsiFailure("UnmountVolume.TearDown failed for volume \"" + use.publication.name() + "\" : "
            + use.unpublishFailure.orElse("an earlier operation on the volume has not finished"));
      }
    }
  }

  /** Returns the usage of all mounted volumes whose drivers report it, by the pod's uid and the volume's name. */
  public Map<String, Map<String, VolumeStats>> statistics() {
    List<PodVolume> mounted;
    synchronized (lock) {
      mounted = usesByPod.values().stream().flatMap(List::stream).filter(use -> use.mounted)
          .flatMap(use -> use.wanted.stream()).toList();
    }
    var results = statistics.collect(mounted);
    var byPod = new HashMap<String, Map<String, VolumeStats>>();
    for (var volume : mounted) {
      Optional.ofNullable(results.get(volume.publication())).ifPresent(stats ->
          byPod.computeIfAbsent(volume.publication().podUid(), _ -> new HashMap<>()).put(volume.name(), stats));
    }
    return byPod;
  }

  /** Stops the workers. Volumes stay mounted. */
  @Override
  public void close() {
    drivers().close();
    synchronized (lock) {
      workers.values().forEach(VolumeWorker::close);
    }
  }
}
