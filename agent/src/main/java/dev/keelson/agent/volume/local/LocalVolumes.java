package dev.keelson.agent.volume.local;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches claims and volumes, and creates and deletes those of this node. Thread-safe. The workers "local-volumes"
 * share one queue, which gives an object to only one of them at a time.
 */
public final class LocalVolumes implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LocalVolumes.class);

  /** Deleting a volume with millions of files takes minutes, and other claims must not wait for that. */
  private static final int WORKERS = 4;

  private static final Duration CAPACITY_PERIOD = Duration.ofSeconds(10);

  private final Provisioner provisioner;
  private final Task capacityReport;
  private final WorkQueue<Task> workQueue;
  private final TypedInformer<PersistentVolumeClaim> claims;
  private final TypedInformer<PersistentVolume> volumes;
  private final List<Worker> workers;

  /** Volumes that a user has deleted, until it is known whether their data must be deleted too. */
  private final Map<ObjectKey, PersistentVolume> deleted = new ConcurrentHashMap<>();

  private record Task(ObjectType<?> type, ObjectKey key) {}

  /** This node's name, and its cached object. */
  public record Host(String name, Supplier<Optional<Node>> object) {}

  LocalVolumes(ApiClient reader, Provisioner provisioner, InstantSource clock, RandomGenerator random) {
    this.provisioner = provisioner;
    workQueue = new WorkQueue<>(clock, Backoff.DEFAULT);
    workQueue.add(new Task(StorageClass.TYPE, ObjectKey.of(LocalVolume.CLASS)));
    capacityReport = new Task(Node.TYPE, ObjectKey.of(provisioner.node()));
    workQueue.add(capacityReport);
    claims = watch(reader, PersistentVolumeClaim.TYPE, random);
    volumes = watch(reader, PersistentVolume.TYPE, random);
    workers = Stream.generate(() -> Workers.SYSTEM.named("local-volumes").start(workQueue.drainTo(this::run)))
        .limit(WORKERS).toList();
  }

  private <T extends ApiObject> TypedInformer<T> watch(ApiClient reader, ObjectType<T> type, RandomGenerator random) {
    var informer = TypedInformer.start(reader, type, Selection.ALL, random);
    informer.listen((before, after) -> {
      if (after.isEmpty() && before.orElse(null) instanceof PersistentVolume volume) {
        deleted.put(ObjectKey.of(volume), volume);
      }
      after.or(() -> before).ifPresent(object -> workQueue.add(new Task(type, ObjectKey.of(object))));
    });
    return informer;
  }

  /**
   * Starts the workers, which create the storage class unless it exists.
   *
   * @param reader a client that can read the claims of all namespaces
   * @param node a client that creates volumes with the node's own permissions
   * @param random must be thread-safe
   */
  public static LocalVolumes start(ApiClient reader, ApiClient node, VolumeHomes homes, Host host, EventRecorder events,
      InstantSource clock, RandomGenerator random) {
    var room = new CapacityPublisher(node, host.object(), homes);
    return new LocalVolumes(reader, new Provisioner(node, reader, host.name(), homes, room, events), clock, random);
  }

  /** Returns the informer of all volumes of the cluster, which runs until this is closed. */
  public TypedInformer<PersistentVolume> volumes() {
    return volumes;
  }

  private void reportCapacity() throws InterruptedException {
    try {
      provisioner.room().publish();
    } catch (IOException | RuntimeException failed) {
      LOG.debug("Failed to publish the room for volumes; will retry: {}", failed.toString());
    }
    workQueue.addAfter(capacityReport, CAPACITY_PERIOD);
  }

  private void run(Task task) throws InterruptedException {
    try {
      if (task.equals(capacityReport)) {
        reportCapacity();
      } else if (task.type().equals(StorageClass.TYPE)) {
        provisioner.ensureStorageClass();
        provisioner.deleteAbandoned();
      } else if (task.type().equals(PersistentVolume.TYPE)) {
        var volume = volumes.lister().get(task.key()).or(() -> Optional.ofNullable(deleted.get(task.key())));
        if (volume.isPresent()) {
          provisioner.delete(volume.get());
          deleted.remove(task.key(), volume.get());
        }
      } else {
        var claim = claims.lister().get(task.key());
        if (claim.isPresent()) {
          provisioner.provision(claim.get());
        }
      }
      workQueue.forget(task);
    } catch (IOException | RuntimeException | Error failed) {
      workQueue.addAfterFailure(task);
      boolean readable = failed instanceof Refusal || failed instanceof ToolFailure
          || failed.getClass() == IOException.class;
      report(task, readable ? String.valueOf(failed.getMessage()) : failed.toString());
    } finally {
      if (!task.equals(capacityReport)) {
        workQueue.add(capacityReport);
      }
    }
  }

  private void report(Task task, String cause) {
    LOG.warn("Failed to handle {} {}; will retry: {}", task.type(), task.key(), cause);
    if (task.type().equals(PersistentVolumeClaim.TYPE)) {
      claims.lister().get(task.key())
          .ifPresent(claim -> provisioner.events().record(claim, EventType.WARNING, "ProvisioningFailed", cause));
    } else if (task.type().equals(PersistentVolume.TYPE)) {
      volumes.lister().get(task.key())
          .ifPresent(volume -> provisioner.events().record(volume, EventType.WARNING, "VolumeFailedDelete", cause));
    }
  }

  @Override
  public void close() {
    workQueue.close();
    workers.forEach(Worker::cancel);
    claims.close();
    volumes.close();
  }
}
