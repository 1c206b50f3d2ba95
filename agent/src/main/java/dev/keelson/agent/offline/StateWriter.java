package dev.keelson.agent.offline;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the saved state. The worker "offline state" does so shortly after a change, and the closing thread does so
 * when the agent stops; a lock keeps their writes apart.
 */
final class StateWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StateWriter.class);
  private static final Duration DEBOUNCE = Duration.ofSeconds(3);
  private static final Duration PAUSE_MAX = Duration.ofMinutes(1);

  /** A large state is written less often, to spare the flash storage of small machines. */
  private static final long BYTES_PER_SECOND = 32 << 10;

  private final StateFile file;
  private final SavedObjects saved;
  private final ApiClient client;
  private final Worker worker = Workers.SYSTEM.named("offline state").dieOnFailure().build(this::run);
  private boolean failing;
  private boolean closed;

  // Only the worker uses these two fields.
  private boolean writeDue;
  private Optional<Thread> claimReader = Optional.empty();

  /** @param client a client that saves what it reads */
  StateWriter(StateFile file, SavedObjects saved, ApiClient client) {
    this.file = file;
    this.saved = saved;
    this.client = client;
  }

  void start() {
    worker.start();
  }

  private Next run() throws InterruptedException {
    if (!writeDue) {
      saved.awaitChange();
      writeDue = true;
      return Next.after(DEBOUNCE);
    }
    writeDue = false;
    if (claimReader.filter(Thread::isAlive).isEmpty()) {
      claimReader = Optional.of(Threads.start("offline claims", this::readClaims));
    }
    return Next.after(write());
  }

  /** Nothing else reads the claims of a pod whose volumes an earlier agent has set up. */
  private void readClaims() {
    for (var claim : saved.claimsWithoutVolume()) {
      try {
        var volume = client.get(PersistentVolumeClaim.TYPE, claim).spec().volumeName();
        if (!volume.isEmpty()) {
          client.get(PersistentVolume.TYPE, ObjectKey.of(volume));
        }
      } catch (Refusal | Unreachable failed) {
        LOG.debug("Failed to read claim {}; will retry after the next change: {}", claim, failed.getMessage());
      }
    }
  }

  /** Returns the pause before the next write. */
  private synchronized Duration write() {
    try {
      var entries = saved.takeChange();
      if (closed || entries.isEmpty()) {
        return Duration.ZERO;
      }
      if (entries.get().isEmpty()) {
        file.delete();
        return Duration.ZERO;
      }
      long bytes = file.write(entries.get());
      failing = false;
      return Duration.ofSeconds(Math.min(bytes / BYTES_PER_SECOND, PAUSE_MAX.toSeconds()));
    } catch (IOException | RuntimeException failed) {
      if (!failing) {
        LOG.warn("Failed to write {}; until a retry succeeds, this node cannot start pods without an API server: {}",
            file, failed.toString());
      }
      failing = true;
      file.delete(); // The old file may contain deleted pods, and lack new network policies.
      saved.markChanged();
      return PAUSE_MAX;
    }
  }

  @Override
  public synchronized void close() {
    var _ = write();
    closed = true;
    worker.cancel();
  }
}
