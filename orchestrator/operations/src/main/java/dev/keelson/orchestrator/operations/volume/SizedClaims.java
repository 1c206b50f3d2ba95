package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.event.EventSource;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeReclaimPolicy;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.types.storage.v1.VolumeBindingMode;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobItem;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.Peer;
import dev.keelson.orchestrator.volume.data.Repository;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * While this server leads, creates the classes {@code local-sized} and {@code replicated}, and expands the claims whose
 * size is enforced. During each term as leader, it runs four workers on a queue of claims.
 */
final class SizedClaims {
  private static final Logger LOG = LoggerFactory.getLogger(SizedClaims.class);
  private static final ObjectKey CLASS = ObjectKey.of("local-sized");
  private static final Backoff RETRIES = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
  /** A node that is down must not delay the claims of others. */
  private static final int WORKERS = 4;

  private final ClaimTerm term;
  private final RestClient client;
  private final SecureRandom random = new SecureRandom();

  SizedClaims(ClaimTerm term) {
    this.term = term;
    this.client = term.client();
  }

  void start() {
    var queue = term.closer().add(new WorkQueue<ObjectKey>(SystemTime.CLOCK, RETRIES));
    // The first agent creates the class "local". A cluster without agents gets none of the classes.
    var _ = term.classes().listen((_, after) -> after.filter(found -> found.name().equals("local"))
        .filter(found -> found.provisioner().equals(VolumeAnnotations.LOCAL_PROVISIONER))
        .ifPresent(_ -> queue.add(CLASS)));
    var _ = term.claims()
        .listen((_, after) -> after.filter(Expansion::isRequested).map(ObjectKey::of).ifPresent(queue::add));
    var expansion = new Expansion(client, this::grow,
        term.events().recorder(new EventSource(VolumeAnnotations.LOCAL_PROVISIONER, "")));
    for (int i = 0; i < WORKERS; i++) {
      term.closer().add(Workers.SYSTEM.named("claim expansion")
          .start(queue.drainTo(key -> handle(key, queue, expansion)))::cancel);
    }
  }

  /** Each attempt has its own id, because an agent remembers the result of a job. */
  private void grow(String node, String volume, long bytes) throws IOException, InterruptedException {
    new Agents(client).run(node, new Job("expand-" + Long.toHexString(random.nextLong()), Job.Kind.EXPAND, "",
        List.of(new JobItem(volume, bytes, true, "", "", List.of())), Repository.NONE, Peer.NONE), _ -> { });
  }

  private void handle(ObjectKey key, WorkQueue<ObjectKey> queue, Expansion expansion) throws InterruptedException {
    try {
      if (!key.equals(CLASS)) {
        expansion.run(key);
      } else {
        Stream.of(storageClass(), ReplicaProvisioner.storageClass())
            .filter(each -> client.find(StorageClass.TYPE, ObjectKey.of(each)).isEmpty())
            .forEach(each -> client.createIfAbsent(StorageClass.TYPE, "", each));
      }
      queue.forget(key);
    } catch (IOException | RuntimeException failed) {
      LOG.warn("Failed to {} {}; will retry: {}", key.equals(CLASS) ? "create StorageClass" : "expand claim", key,
          failed.getMessage());
      queue.addAfterFailure(key);
    }
  }

  static StorageClass storageClass() {
    var sized = StorageClass.empty().setProvisioner(VolumeAnnotations.LOCAL_PROVISIONER).setAllowVolumeExpansion(true)
        .setVolumeBindingMode(VolumeBindingMode.WAIT_FOR_FIRST_CONSUMER)
        .setReclaimPolicy(PersistentVolumeReclaimPolicy.DELETE);
    sized.editMetadata().setName(CLASS.name());
    sized.editParameters().put(LocalStorage.ENFORCE_SIZE, "true");
    return sized;
  }
}
