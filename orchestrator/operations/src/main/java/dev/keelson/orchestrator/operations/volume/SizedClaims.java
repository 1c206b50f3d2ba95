package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.event.EventSource;
import dev.keelson.orchestrator.client.event.EventWriter;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeReclaimPolicy;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.types.storage.v1.VolumeBindingMode;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.data.Item;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.Peer;
import dev.keelson.orchestrator.volume.data.Repository;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** While this server leads, creates the class {@code local-sized} and expands the claims whose size is enforced. */
public final class SizedClaims {
  private static final Logger LOG = LoggerFactory.getLogger(SizedClaims.class);
  private static final ObjectKey CLASS = ObjectKey.of("local-sized");
  private static final Duration LEADER_CHECK = Duration.ofSeconds(1);
  private static final Backoff RETRIES = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
  /** A node that is down must not delay the claims of others. */
  private static final int WORKERS = 4;

  private final RestClient client;
  private final SecureRandom random = new SecureRandom();
  private final WorkQueue<ObjectKey> due = new WorkQueue<>(SystemTime.CLOCK, RETRIES);

  private SizedClaims(RestClient client) {
    this.client = client;
  }

  public static AutoCloseable start(RestClient client, BooleanSupplier leads) {
    var thread = Thread.ofVirtual().name("sized-claims").start(() -> {
      try {
        while (true) {
          if (leads.getAsBoolean()) {
            new SizedClaims(client).runWhile(leads);
          }
          Thread.sleep(LEADER_CHECK);
        }
      } catch (InterruptedException ending) {
        Thread.currentThread().interrupt();
      }
    });
    return thread::interrupt;
  }

  private void runWhile(BooleanSupplier leads) throws InterruptedException {
    var workers = new ArrayList<Thread>();
    try (due;
        var writer = EventWriter.start(client, SystemTime.CLOCK);
        var local = TypedInformer.start(client, StorageClass.TYPE, Selection.ofFields("metadata.name=local"), random);
        var claims = TypedInformer.start(client, PersistentVolumeClaim.TYPE, Selection.ALL, random)) {
      // The first agent creates the class "local". A cluster without agents gets neither class.
      var _ = local.listen((_, after) -> after
          .filter(found -> found.provisioner().equals(VolumeAnnotations.LOCAL_PROVISIONER))
          .ifPresent(_ -> due.add(CLASS)));
      var _ = claims.listen((_, after) -> after.filter(Expansion::isWanted).map(ObjectKey::of).ifPresent(due::add));
      var expansion =
          new Expansion(client, this::grow, writer.recorder(new EventSource(VolumeAnnotations.LOCAL_PROVISIONER, "")));
      for (int i = 0; i < WORKERS; i++) {
        workers.add(Thread.ofVirtual().name("sized-claims").start(() -> work(expansion)));
      }
      while (leads.getAsBoolean()) {
        Thread.sleep(LEADER_CHECK);
      }
    } finally {
      workers.forEach(Thread::interrupt);
    }
  }

  /** Each attempt has its own id, because an agent remembers the result of a job. */
  private void grow(String node, String volume, long bytes) throws IOException, InterruptedException {
    new Agents(client).run(node, new Job("expand-" + Long.toHexString(random.nextLong()), Job.Kind.EXPAND, "",
        List.of(new Item(volume, bytes, true, "", "", List.of())), Repository.NONE, Peer.NONE), _ -> { });
  }

  private void work(Expansion expansion) {
    try {
      for (var key = due.take(); key.isPresent(); key = due.take()) {
        handle(key.get(), expansion);
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  private void handle(ObjectKey key, Expansion expansion) throws InterruptedException {
    try {
      if (!key.equals(CLASS)) {
        expansion.run(key);
      } else if (client.find(StorageClass.TYPE, CLASS).isEmpty()) {
        client.createIfAbsent(StorageClass.TYPE, "", storageClass());
      }
      due.forget(key);
    } catch (IOException | RuntimeException failed) {
      LOG.warn("Failed to {} {}; will retry: {}", key.equals(CLASS) ? "create StorageClass" : "expand claim", key,
          failed.getMessage());
      due.addAfterFailure(key);
    } finally {
      due.done(key);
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
