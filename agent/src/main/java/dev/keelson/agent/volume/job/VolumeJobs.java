package dev.keelson.agent.volume.job;

import dev.keelson.agent.volume.KeyedLocks;
import dev.keelson.agent.volume.backup.Backups;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.agent.volume.jail.Jail;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Wait;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Inventory;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobState;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the jobs that servers send. Thread-safe. The worker "volume cleanup" cleans up after transfers that ended while
 * this agent was unreachable.
 */
public final class VolumeJobs implements VolumeService, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeJobs.class);
  private static final Duration API_RETRY_DELAY = Duration.ofMillis(500);

  private final JobContext node;
  private final Backups backups;
  private final VolumeCopies copies;
  private final TransferRunner transfers;
  private final CopyInventory copyInventory;
  private final KeyedLocks<String> locks = new KeyedLocks<>();
  private final JobTable table;
  private final WorkQueue<String> cleanups;
  private final Worker cleaner;

  private VolumeJobs(JobContext node, VolumeHomes homes, Backups backups, long bandwidth, InstantSource clock) {
    this.node = node;
    this.backups = backups;
    this.copies = new VolumeCopies(homes, node);
    this.transfers = new TransferRunner(copies, new Jail(homes.directory()), backups, bandwidth);
    this.copyInventory = new CopyInventory(copies, clock);
    this.table = new JobTable(this::run, clock, Workers.SYSTEM);
    this.cleanups = new WorkQueue<>(clock, Backoff.DEFAULT);
    this.cleaner = Workers.SYSTEM.named("volume cleanup").dieOnFailure().build(cleanups.drainTo(this::cleanUpOrRetry));
  }

  /** Starts the cleanup worker; the pods must be known. {@code bandwidth} is in bytes per second, 0 for no limit. */
  public static VolumeJobs start(JobContext node, VolumeHomes homes, Backups backups, long bandwidth,
      InstantSource clock) throws IOException {
    var jobs = new VolumeJobs(node, homes, backups, bandwidth, clock);
    jobs.copies.spares().forEach(spare -> jobs.cleanups.add(spare.volume()));
    jobs.copies.movedTo().keySet().forEach(jobs.cleanups::add);
    jobs.cleaner.start();
    return jobs;
  }

  /** The listener for all PersistentVolumes. */
  public void volumeChanged(Optional<PersistentVolume> before, Optional<PersistentVolume> after) {
    after.or(() -> before).filter(volume -> JobRules.isLabel(volume.name())).ifPresent(volume -> {
      copyInventory.setSized(volume.name(), after.isPresent() && LocalStorage.isSized(volume));
      if (after.flatMap(Transfer::of).or(() -> before.flatMap(Transfer::of)).isPresent() && !plan(after).mustWait()) {
        cleanups.add(volume.name());
      }
    });
  }

  @Override
  public JobState poll(Job job) throws InterruptedException {
    JobRules.validate(job);
    return table.poll(job);
  }

  @Override
  public Inventory inventory() throws IOException, InterruptedException {
    return copyInventory.inventory();
  }

  @Override
  public void receive(String transfer, String token, Supplier<PeerConnection> accept) throws IOException,
      InterruptedException {
    transfers.receiver(transfer, token).orElseThrow(Receiver::unexpected).serve(accept);
  }

  private Map<String, String> run(Job job, Consumer<String> progress) throws IOException, InterruptedException {
    if (job.kind() == Job.Kind.ABORT || job.kind() == Job.Kind.RETIRE) {
      requireDue(job);
      table.cancel(job.transfer());
      cleanUp(job.items().getFirst().volume());
      return Map.of();
    }
    progress.accept("waiting for another job on node " + node.nodeName());
    try (var _ = locks.lockAll(JobRules.locks(job))) {
      progress.accept("starting");
      switch (job.kind()) {
        case BACKUP -> {
          return backups.backup(job, progress);
        }
        case CHECK, REHEARSE -> {
          return backups.check(job, progress);
        }
        case FORGET -> {
          return backups.forget(job);
        }
        case EXPAND -> {
          for (var item : job.items()) {
            copies.homes().expand(copies.homes().home(item.volume()), item.bytes());
          }
        }
        default -> {
          return transfers.run(job, requireDue(job), progress);
        }
      }
      return Map.of();
    }
  }

  private Transfer requireDue(Job job) throws IOException, InterruptedException {
    var volume = job.items().getFirst().volume();
    return read(volume).flatMap(Transfer::of).filter(now -> JobRules.isDue(job, now, node.nodeName()))
        .orElseThrow(() -> new IOException("transfer " + job.transfer() + " of volume " + volume
            + " is not at the step " + job.kind() + "; see \"keelson volumes\""));
  }

  /** Waits for the API, so that the loss of one server does not fail a transfer. */
  private Optional<PersistentVolume> read(String volume) throws InterruptedException {
    return Wait.forever().every(API_RETRY_DELAY).retrying(VolumeJobs::isTransient, () -> node.volume(volume));
  }

  private static boolean isTransient(Exception failed) {
    return failed instanceof Unreachable || (failed instanceof Refusal refusal
        && (refusal.code() >= 500 || refusal.reason() == Reason.TOO_MANY_REQUESTS));
  }

  private CleanupPlan plan(Optional<PersistentVolume> volume) {
    return new CleanupPlan(volume.flatMap(Transfer::of), node.nodeName(),
        volume.flatMap(PersistentVolumes::localNode).filter(node.nodeName()::equals).isPresent()
            || volume.filter(found -> ReplicatedStorage.involves(found, node.nodeName())).isPresent());
  }

  private void cleanUp(String volume) throws IOException, InterruptedException {
    try (var _ = locks.lockAll(Set.of(volume))) {
      transfers.cleanUp(volume, plan(read(volume)));
    }
  }

  private void cleanUpOrRetry(String volume) throws InterruptedException {
    try {
      cleanUpIfNeeded(volume);
      cleanups.forget(volume);
    } catch (IOException | RuntimeException failed) {
      LOG.warn("Failed to clean up after a transfer of volume {}; will retry: {}", volume, failed.getMessage());
      cleanups.addAfterFailure(volume);
    }
  }

  /** Checks before it takes the lock, which a backup can hold for hours. */
  private void cleanUpIfNeeded(String volume) throws IOException, InterruptedException {
    if (copies.hasMoved(volume) && read(volume).isEmpty()) {
      copies.forgetMove(volume);
    }
    if (!copies.hasHome(volume) && !hasSpares(volume)) {
      return;
    }
    var plan = plan(read(volume));
    if (!plan.mustWait()) {
      plan.last().ifPresent(transfer -> table.cancel(transfer.id()));
      if (hasSpares(volume) || plan.wasMovedAway() || plan.last().filter(last -> !last.isFinished()).isPresent()) {
        cleanUp(volume);
      }
    }
  }

  private boolean hasSpares(String volume) throws IOException {
    return copies.spares().stream().anyMatch(spare -> spare.volume().equals(volume));
  }

  @Override
  public void close() {
    cleanups.close();
    table.cancelAll();
    cleaner.close();
  }
}
