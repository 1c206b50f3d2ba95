package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.Causes;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventSource;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.orchestrator.object.NodeConditions;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.replication.PlacementPlan;
import dev.keelson.orchestrator.replication.PlacementPlan.Health;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * While this server leads, provisions replicated claims, replaces lost copies, and deletes released volumes. Failover
 * does not depend on it. The worker "replica placement" takes claims, and volumes without a namespace, from a queue.
 */
final class ReplicaController {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaController.class);
  private static final Backoff RETRIES = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(30));
  /** For what waits for nodes or for a time. */
  private static final Duration RECHECK = Duration.ofSeconds(10);

  private final RestClient client;
  private final WorkQueue<ObjectKey> queue;
  private final EventRecorder events;
  private final TypedInformer<PersistentVolume> volumes;
  private final TypedInformer<PersistentVolumeClaim> claims;
  private final TypedInformer<StorageClass> classes;
  private final ReplicaHealth health = new ReplicaHealth(this::node, SystemTime.CLOCK);
  private final ClaimTerm term;
  /** It starts with the first replicated volume, so that other clusters do not pay for it. */
  private Optional<Lister<Node>> nodes = Optional.empty();

  ReplicaController(ClaimTerm term) {
    this.client = term.client();
    this.term = term;
    this.queue = term.closer().add(new WorkQueue<>(SystemTime.CLOCK, RETRIES));
    this.events = term.events().recorder(new EventSource(VolumeAnnotations.REPLICATED_PROVISIONER, ""));
    this.volumes = term.watch(PersistentVolume.TYPE);
    this.claims = term.claims();
    this.classes = term.classes();
  }

  void start() {
    var _ = volumes.listen((before, after) -> after.or(() -> before).filter(ReplicatedStorage::isReplicated)
        .ifPresent(volume -> {
          queue.add(ObjectKey.of(volume));
          if (!PersistentVolumes.isDueForDeletion(volume)) { // Its copies leave one by one, which is no failover.
            before.flatMap(Replicas::of).ifPresent(old -> after.flatMap(Replicas::of)
                .ifPresent(now -> new ReplicaEvents(events).changed(volume, old, now)));
          }
        }));
    var _ = claims.listen((_, after) -> after.ifPresent(this::enqueue));
    var _ = classes.listen((_, after) -> after.filter(ReplicatedStorage::isReplicated)
        .ifPresent(_ -> claims.lister().all().forEach(this::enqueue)));
    term.closer().add(Workers.SYSTEM.named("replica placement").start(queue.drainTo(this::handle))::cancel);
  }

  private void enqueue(PersistentVolumeClaim claim) {
    if (ReplicaProvisioner.lacksVolume(claim)) {
      queue.add(ObjectKey.of(claim));
    }
  }

  private void handle(ObjectKey key) {
    try {
      if (!(key.namespace().isEmpty() ? place(key) : provision(key))) {
        queue.addAfter(key, RECHECK);
      }
      queue.forget(key);
    } catch (RuntimeException failed) {
      if (!(failed instanceof Refusal refusal && refusal.reason() == Reason.CONFLICT)) {
        LOG.warn("Failed to place the copies of {}; will retry: {}", key, Causes.of(failed));
      }
      queue.addAfterFailure(key);
    }
  }

  private boolean provision(ObjectKey key) {
    return claims.lister().get(key).filter(ReplicaProvisioner::lacksVolume)
        .flatMap(claim -> classes.lister().get(ObjectKey.of(VolumeClaims.storageClass(claim)))
            .filter(ReplicatedStorage::isReplicated)
            .map(storageClass -> new ReplicaProvisioner(client, events).provision(claim, storageClass)))
        .orElse(true);
  }

  /** Returns whether the volume needs nothing until it or a node changes. */
  private boolean place(ObjectKey key) {
    var volume = volumes.lister().get(key).orElse(PersistentVolume.ABSENT);
    var replicas = Replicas.of(volume).orElse(Replicas.NONE);
    health.retain(key.name(), replicas);
    if (!ReplicatedStorage.isReplicated(volume) || Transfer.running(volume).isPresent()) {
      return true;
    }
    var replaceAfter = ReplicatedStorage.replaceAfter(
        classes.lister().get(ObjectKey.of(PersistentVolumes.storageClass(volume))).orElse(StorageClass.ABSENT));
    Function<String, Health> healthOf = node -> health.of(key.name(), replicas, node, replaceAfter);
    if (PersistentVolumes.isDueForDeletion(volume)) {
      if (replicas.allCopies().allMatch(copy -> healthOf.apply(copy.node()) == Health.DELETED)) {
        client.deleteIfExists(PersistentVolume.TYPE, key, Deletion.defaults().ifUid(volume.uid()));
      }
      return true;
    }
    var next = new PlacementPlan(replicas, healthOf,
        () -> ReplicaNodes.read(client, PersistentVolumes.claim(volume), replicas.size().imageBytes())
            .choose(replicas.copies().stream().map(Replica::node).toList()), SystemTime.CLOCK.instant()).next();
    if (!next.equals(replicas)) {
      client.update(PersistentVolume.TYPE, next.annotate(volume));
    }
    return replicas.copies().size() == 2
        && replicas.copies().stream().filter(copy -> healthOf.apply(copy.node()) == Health.WORKING).count() == 2;
  }

  /** Confirms a deletion with the store, because the cache may lack a new node. */
  private Optional<Node> node(String name) {
    if (nodes.isEmpty()) {
      var informer = term.watch(Node.TYPE);
      var _ = informer.listen((before, after) -> {
        if (!before.map(NodeConditions::isReporting).equals(after.map(NodeConditions::isReporting))) {
          volumes.lister().all().stream().filter(ReplicatedStorage::isReplicated).map(ObjectKey::of)
              .forEach(queue::add);
        }
      });
      nodes = Optional.of(informer.lister());
    }
    return nodes.orElseThrow().get(ObjectKey.of(name)).or(() -> client.find(Node.TYPE, ObjectKey.of(name)));
  }
}
