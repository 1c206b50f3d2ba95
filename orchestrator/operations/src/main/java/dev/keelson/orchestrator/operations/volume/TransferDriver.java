package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.Causes;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out moves and restores on the server that leads the store; a witness hands leadership to a server. Two
 * drivers may overlap, because phase changes are conditional and agents refuse the jobs of a past phase.
 */
public final class TransferDriver implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TransferDriver.class);
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Backoff BACKOFF = new Backoff(PAUSE, Duration.ofSeconds(15));

  private final RestClient client;
  private final BooleanSupplier leads;
  private final TypedInformer<PersistentVolume> volumes;
  private final Map<Running, Thread> threads = new ConcurrentHashMap<>();
  private final Thread sweeper = Thread.ofVirtual().name("volume-transfer-secrets").unstarted(this::sweep);
  private volatile boolean closed;

  private record Running(String volume, String id) {}

  private TransferDriver(RestClient client, BooleanSupplier leads, TypedInformer<PersistentVolume> volumes) {
    this.client = client;
    this.leads = leads;
    this.volumes = volumes;
  }

  public static TransferDriver start(RestClient client, BooleanSupplier leads, RandomGenerator random) {
    var volumes = TypedInformer.start(client, PersistentVolume.TYPE, Selection.ALL, random);
    var driver = new TransferDriver(client, leads, volumes);
    volumes.listen((_, after) -> after.flatMap(TransferDriver::running).ifPresent(driver::ensureThread));
    driver.sweeper.start();
    return driver;
  }

  /** The Secret of a killed command may hold S3 credentials. */
  private void sweep() {
    try {
      while (true) {
        Thread.sleep(TransferSecret.UNUSED_MAX);
        try {
          if (leads.getAsBoolean()) {
            TransferSecret.deleteUnused(client, SystemTime.CLOCK.instant());
          }
        } catch (RuntimeException failed) {
          LOG.warn("Failed to delete the Secrets of abandoned transfers; will retry: {}", Causes.of(failed));
        }
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  private static Optional<Running> running(PersistentVolume volume) {
    return Transfer.running(volume).filter(_ -> PersistentVolumes.localNode(volume).isPresent())
        .map(transfer -> new Running(volume.name(), transfer.id()));
  }

  private void ensureThread(Running transfer) {
    threads.computeIfAbsent(transfer, _ -> Thread.ofVirtual().name("volume-transfer").start(() -> {
      try {
        drive(transfer);
      } catch (InterruptedException ending) {
        Thread.currentThread().interrupt();
      } finally {
        threads.remove(transfer);
      }
    }));
  }

  private void drive(Running transfer) throws InterruptedException {
    do {
      if (driveWhileLeading(transfer)) {
        return;
      }
      Thread.sleep(PAUSE);
    } while (!closed && volumes.lister().get(ObjectKey.of(transfer.volume())).flatMap(TransferDriver::running)
        .equals(Optional.of(transfer)));
  }

  /** Whether the transfer has ended. */
  private boolean driveWhileLeading(Running transfer) throws InterruptedException {
    var steps = new TransferSteps(client, transfer.volume(), transfer.id(), SystemTime.CLOCK);
    int failures = 0;
    while (!closed && leads.getAsBoolean()) {
      var next = step(steps, transfer.volume());
      if (next == TransferSteps.Next.NEVER) {
        return true;
      }
      failures = next == TransferSteps.Next.AFTER_BACKOFF ? failures + 1 : 0;
      Thread.sleep(failures > 0 ? BACKOFF.after(failures) : next == TransferSteps.Next.SOON ? PAUSE : Duration.ZERO);
    }
    return false;
  }

  private static TransferSteps.Next step(TransferSteps steps, String volume) throws InterruptedException {
    try {
      return steps.step();
    } catch (RuntimeException failed) {
      LOG.warn("Failed to continue the transfer of volume {}; will retry: {}", volume, Causes.of(failed));
      return TransferSteps.Next.AFTER_BACKOFF;
    }
  }

  @Override
  public void close() {
    closed = true;
    sweeper.interrupt();
    volumes.close();
    threads.values().forEach(Thread::interrupt);
  }
}
