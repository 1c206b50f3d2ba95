package dev.keelson.agent.volume.replica;

import static java.util.Objects.requireNonNull;

import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Wait;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.replication.DrbdState;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import dev.keelson.serving.metrics.Family;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link ReplicaWorker} for each volume of which this node has a copy. The worker "replicas" starts them, and
 * wakes those whose device has changed its state. It is idle on a node without copies. Thread-safe.
 */
public final class ReplicatedVolumes implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicatedVolumes.class);
  /** Reading {@code /proc/drbd} this often costs less than a process that reports events, and cannot miss any. */
  private static final Duration POLL = Duration.ofMillis(250);
  /** How long a shutdown waits for the volumes to be handed over. */
  public static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

  private final VolumeHomes homes;
  private final Map<String, ReplicaWorker> copies = new ConcurrentHashMap<>();
  private volatile Optional<Worker> dispatching = Optional.empty();
  private volatile boolean isShuttingDown;

  public ReplicatedVolumes(VolumeHomes homes) {
    this.homes = homes;
  }

  /** Lets the pods of a node that is reset exit, although their volumes are frozen. */
  public static void failBlockedWrites(List<ProcessHandle> pods) throws IOException, InterruptedException {
    DrbdDevice.failAllBlocked(() -> pods.forEach(ProcessHandle::destroyForcibly));
  }

  /** Takes down the devices of a node that is reset. Their data stays. */
  public static void removeDevices() throws IOException, InterruptedException {
    DrbdDevice.removeAll();
  }

  /** The node's pods must be known by now. */
  public void start(ReplicaHost host, TypedInformer<PersistentVolume> volumes)
      throws IOException, InterruptedException {
    ReplicaHome.deletePartial(homes);
    var dispatcher = new Dispatcher(host, volumes.lister());
    var worker = Workers.SYSTEM.named("replicas").build(dispatcher::poll);
    dispatching = Optional.of(worker);
    DrbdDevice.all().forEach(device -> dispatcher.unclaimed.add(device.volume()));
    homes.gate().onDemand(this::wake);
    var _ = volumes.synced().thenRun(() -> {
      worker.start();
      var _ = volumes.listen((before, after) -> after.or(() -> before).filter(ReplicatedStorage::isReplicated)
          .filter(volume -> copies.containsKey(volume.name()) || dispatcher.isInvolved(volume)).ifPresent(volume -> {
            worker.post(() -> dispatcher.workerOf(volume.name()).volumeChanged(volume, after.isEmpty()));
            worker.wake();
          }));
    });
  }

  private void wake(String volume) {
    Optional.ofNullable(copies.get(volume)).ifPresent(copy -> copy.worker().wake());
  }

  /** The state of the worker "replicas". */
  private final class Dispatcher {
    private final ReplicaHost host;
    private final Lister<PersistentVolume> volumes;
    private final ReplicaPorts ports;
    /** The volumes that had a device when the agent started. They may have been deleted meanwhile. */
    private final List<String> unclaimed = new ArrayList<>();
    private Map<Integer, DrbdState> states = Map.of();

    Dispatcher(ReplicaHost host, Lister<PersistentVolume> volumes) {
      this.host = host;
      this.volumes = volumes;
      this.ports = new ReplicaPorts(host.nodeName(), volumes::all);
    }

    boolean isInvolved(PersistentVolume volume) {
      return ReplicatedStorage.involves(volume, host.nodeName());
    }

    ReplicaWorker workerOf(String volume) {
      var known = copies.get(volume);
      if (known != null && !known.worker().hasEnded()) {
        return known;
      }
      var copy = new ReplicaWorker(
          new ReplicaObserver(host, new ReplicaHome(homes, volume), new DrbdDevice(volume), ports),
          () -> isShuttingDown, Workers.SYSTEM);
      copies.put(volume, copy);
      copy.worker().start();
      return copy;
    }

    Next poll() throws IOException {
      unclaimed.forEach(this::workerOf);
      unclaimed.clear();
      for (var volume : List.copyOf(copies.keySet())) {
        // A worker may have ended just when the record gave the node another copy.
        if (requireNonNull(copies.get(volume)).worker().hasEnded()) {
          copies.remove(volume);
          volumes.get(ObjectKey.of(volume)).filter(this::isInvolved).ifPresent(_ -> workerOf(volume));
        }
      }
      if (copies.isEmpty()) {
        return Next.idle();
      }
      var before = states;
      states = DrbdStatus.read().entrySet().stream()
          .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().state()));
      if (!states.equals(before)) {
        copies.keySet().forEach(ReplicatedVolumes.this::wake);
      }
      return Next.after(POLL);
    }
  }

  /** Unmounts the volumes while the network still works, and hands them over. The pods must have stopped. */
  public void shutDown() throws InterruptedException {
    isShuttingDown = true;
    copies.keySet().forEach(this::wake);
    var _ = Wait.atMost(SHUTDOWN_TIMEOUT).every(Duration.ofMillis(50))
        .until(() -> copies.values().stream().noneMatch(copy -> copy.summary().isDevicePrimary()));
    close(); // They would take the next step for a failed disk.
    try {
      DrbdDevice.failAllBlocked(() -> { });
    } catch (IOException failed) {
      LOG.warn("Failed to unblock a replicated volume; the shutdown may hang: {}", failed.getMessage());
    }
  }

  public List<Family> metrics() {
    var states = new HashMap<Map<String, String>, Double>();
    var behind = new HashMap<Map<String, String>, Double>();
    copies.forEach((volume, worker) -> {
      var copy = worker.summary();
      if (!copy.state().isEmpty()) {
        states.put(Map.of("persistentvolume", volume, "state", copy.state().replaceFirst(" .*", "")), 1.0);
        behind.put(Map.of("persistentvolume", volume), (double) copy.behindBytes());
      }
    });
    return List.of(
        Family.labelled("keelson_volume_replica_state", Family.Kind.GAUGE,
            "The state of this node's copy of a replicated volume.", () -> states),
        Family.labelled("keelson_volume_replica_behind_bytes", Family.Kind.GAUGE,
            "Bytes that a running resynchronisation has left to copy to this node.", () -> behind));
  }

  /** The devices keep working. */
  @Override
  public void close() {
    dispatching.ifPresent(Worker::cancel);
    copies.values().forEach(copy -> copy.worker().cancel());
  }
}
