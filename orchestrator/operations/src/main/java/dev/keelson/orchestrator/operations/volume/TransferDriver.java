package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.Causes;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Task;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out moves and restores on the server that leads the store; a witness hands leadership to a server. Two
 * drivers may overlap, because phase changes are conditional and agents refuse the jobs of a past phase.
 *
 * <p>The worker "volume transfers" owns the map of runs, and each run has a worker of its own.
 */
public final class TransferDriver implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TransferDriver.class);
  private static final Backoff BACKOFF = new Backoff(TransferSteps.PAUSE, Duration.ofSeconds(15));

  private final RestClient client;
  private final BooleanSupplier leads;
  private final TypedInformer<PersistentVolume> volumes;
  private final Map<Key, Worker> runs = new HashMap<>();
  private final Worker starter = Workers.SYSTEM.named("volume transfers")
      .cleanUp(() -> runs.values().forEach(Worker::cancel)).build(this::startRuns);
  /** Deletes the Secrets that killed commands have left, because they may hold S3 credentials. */
  private final Worker sweeper;

  private record Key(String volume, String id) {}

  private TransferDriver(RestClient client, BooleanSupplier leads, TypedInformer<PersistentVolume> volumes) {
    this.client = client;
    this.leads = leads;
    this.volumes = volumes;
    this.sweeper = Workers.SYSTEM.named("volume transfer secrets").firstAfter(TransferSecret.UNUSED_MAX)
        .onlyWhile(leads, TransferSecret.UNUSED_MAX)
        .onFailure(failed ->
            LOG.warn("Failed to delete the Secrets of abandoned transfers; will retry: {}", Causes.of(failed)))
        .repeat(TransferSecret.UNUSED_MAX, () -> TransferSecret.deleteUnused(client, SystemTime.CLOCK.instant()));
  }

  public static TransferDriver start(RestClient client, BooleanSupplier leads, RandomGenerator random) {
    var volumes = TypedInformer.start(client, PersistentVolume.TYPE, Selection.ALL, random);
    var driver = new TransferDriver(client, leads, volumes);
    volumes.listen((_, after) -> after.flatMap(TransferDriver::running).ifPresent(_ -> driver.starter.wake()));
    driver.starter.start();
    return driver;
  }

  private static Optional<Key> running(PersistentVolume volume) {
    return Transfer.running(volume).filter(_ -> PersistentVolumes.localNode(volume).isPresent())
        .map(transfer -> new Key(volume.name(), transfer.id()));
  }

  private Next startRuns() {
    runs.values().removeIf(Worker::hasEnded);
    for (var volume : volumes.lister().all()) {
      running(volume).ifPresent(key -> runs.computeIfAbsent(key, this::startRun));
    }
    return Next.idle();
  }

  private Worker startRun(Key key) {
    return Workers.SYSTEM.named("volume transfer").backoff(BACKOFF)
        .onFailure(failed ->
            LOG.warn("Failed to continue the transfer of volume {}; will retry: {}", key.volume(), Causes.of(failed)))
        .start(new Run(key));
  }

  /** Follows one transfer until it has ended. Only the leader takes steps. */
  private final class Run implements Task {
    private final Key key;
    private @Nullable TransferSteps steps;

    Run(Key key) {
      this.key = key;
    }

    @Override
    public Next run() throws InterruptedException {
      if (leads.getAsBoolean()) {
        steps = steps != null ? steps : new TransferSteps(client, key.volume(), key.id(), SystemTime.CLOCK);
        return steps.step();
      }
      steps = null; // The steps' time limits start again in the next term.
      var current = volumes.lister().get(ObjectKey.of(key.volume())).flatMap(TransferDriver::running);
      return current.equals(Optional.of(key)) ? Next.after(TransferSteps.PAUSE) : Next.done();
    }
  }

  @Override
  public void close() {
    sweeper.cancel();
    volumes.close();
    starter.close();
  }
}
