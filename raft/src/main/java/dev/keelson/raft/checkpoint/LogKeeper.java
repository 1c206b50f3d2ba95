package dev.keelson.raft.checkpoint;

import dev.keelson.base.worker.Action;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.raft.FaultHandler;
import dev.keelson.raft.apply.ApplierGate;
import dev.keelson.raft.wire.Links;
import dev.keelson.raft.wire.Method;
import dev.keelson.raft.wire.Parts;
import dev.keelson.store.command.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Regularly flushes the state and purges the log entries before it. Replaces the state when the leader no longer has
 * the entries that this member needs.
 *
 * <p>The log is purged only up to the flush before the last one, so that a member that was away briefly needs only
 * entries. Entries that a connected member still needs are kept too, within a limit, so the log still has what follows
 * a checkpoint after its transfer. Otherwise another transfer follows, with only the new files, so each is shorter than
 * the last.
 *
 * <p>The worker "raft-keeper" flushes, purges and installs, and owns {@code lastFlushed}. The public methods are
 * thread-safe, unless they say otherwise.
 */
public final class LogKeeper implements AutoCloseable {
  /**
   * The log bytes between flushes. A crash replays this much, and twice as much is kept for slow members. At several
   * hundred thousand commands a second, each takes well under a second.
   */
  private static final long FLUSH_BYTES = 32L << 20;

  /** The maximum size of the log kept for lagging members. Beyond it, sending a checkpoint is faster. */
  static final long KEPT_BYTES_MAX = 1L << 30;

  /** Ratis needs several hundred bytes of heap for each entry of the log, however short. */
  static final long KEPT_ENTRIES_MAX = 100_000;

  private static final Duration STOP_TIMEOUT = Duration.ofMillis(500);
  private static final Logger LOG = LoggerFactory.getLogger(LogKeeper.class);

  private final Worker worker;
  private final ApplierGate gate;
  private final Links links;
  private final Staging staging;
  private final FaultHandler faults;
  private final long flushEntries;
  private final AtomicBoolean flushing = new AtomicBoolean();
  private final AtomicLong bytesSince = new AtomicLong();
  private final AtomicLong entriesSince = new AtomicLong();
  private final AtomicLong flushes = new AtomicLong();
  private final AtomicLong received = new AtomicLong();
  private volatile boolean usesReserve;
  private LogPosition lastFlushed;

  /** The operations that this class needs from the Raft log. */
  public interface Log {
    /** Records that the state is on disk up to this position. */
    void markDurable(LogPosition position);

    /** Removes the entries up to this index. */
    void purge(long index);

    /** Returns the lowest index that a reachable member lacks; {@link Long#MAX_VALUE} if none lacks any. */
    long firstNeededIndex();

    /** Whether the log exceeds {@code bytesMax}, or its disk is almost full. */
    boolean exceeds(long bytesMax) throws IOException;
  }

  public LogKeeper(ApplierGate gate, Links links, Staging staging, long flushEntries, FaultHandler faults) {
    this.gate = gate;
    this.links = links;
    this.staging = staging;
    this.flushEntries = flushEntries;
    this.faults = faults;
    this.lastFlushed = gate.applied();
    this.worker = Workers.SYSTEM.named("raft-keeper").onPlatformThread()
        .onFailure(failure -> faults.fault("failed to flush the store to disk", failure))
        .build();
  }

  /** Counts an applied entry, and starts a flush if one is due. Only Ratis' applying thread calls it. */
  public void applied(int entryBytes, Log log) {
    long bytes = bytesSince.addAndGet(entryBytes);
    long entries = entriesSince.incrementAndGet();
    if ((bytes >= FLUSH_BYTES || entries >= flushEntries) && flushing.compareAndSet(false, true)) {
      post(() -> flush(log));
    }
  }

  /** Flushes everything applied so far, however little, without purging the log. */
  public void save() {
    post(gate::flush);
  }

  /** Flushes the state, and purges all of the log that no connected member needs. */
  public void trim(Log log) {
    post(() -> {
      lastFlushed = gate.flush();
      log.markDurable(lastFlushed);
      log.purge(purgeable(lastFlushed.index(), log.firstNeededIndex(), false));
    });
  }

  /**
   * Fetches the leader's state and installs it. Completes with the position that the state then has on disk.
   *
   * @param installed is called when the state was replaced, before any further entry is applied, because that entry
   *     would wrongly imply that proposals inside the checkpoint were dropped
   */
  public CompletableFuture<LogPosition> install(long leaderId, Consumer<LogPosition> installed) {
    return CompletableFuture.supplyAsync(() -> replace(leaderId, installed), task -> post(task::run));
  }

  /** Lets a checkpoint use half of the reserved disk space while the majority needs this member. */
  public void useReserve(boolean needed) {
    usesReserve = needed;
  }

  public long flushes() {
    return flushes.get();
  }

  public long received() {
    return received.get();
  }

  @Override
  public void close() {
    worker.cancel();
    try {
      if (!worker.awaitEnd(STOP_TIMEOUT)) {
        LOG.warn("timed out waiting for the flush and checkpoint thread to stop");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Posts a step, and starts the worker on first use. A shutdown may drop steps, because the Raft log has the data. */
  private void post(Action step) {
    worker.start();
    worker.post(step);
  }

  private void flush(Log log) throws IOException {
    bytesSince.set(0);
    entriesSince.set(0);
    try {
      LogPosition now = gate.flush();
      log.markDurable(now);
      log.purge(purgeable(lastFlushed.index(), log.firstNeededIndex(), log.exceeds(KEPT_BYTES_MAX)));
      FileTrees.remove(staging.incoming()); // the log continues, so the rest of the checkpoint is not needed
      lastFlushed = now;
      flushes.incrementAndGet();
    } finally {
      flushing.set(false);
    }
  }

  /**
   * Returns the index up to which entries may be purged: everything that the state has on disk, except what a member
   * needs while there is enough disk space.
   */
  static long purgeable(long flushed, long needed, boolean overLimit) {
    return overLimit ? flushed : Math.min(flushed, Math.max(needed - 1, flushed - KEPT_ENTRIES_MAX));
  }

  private LogPosition replace(long leaderId, Consumer<LogPosition> installed) {
    Path incoming = staging.incoming();
    try {
      Files.createDirectories(incoming);
      freeSpace().require(); // fails early, before the inventory reads all files
      byte[] known = Inventory.scan(incoming).toBytes();
      LogPosition position = receive(leaderId, known);
      LOG.info("received a checkpoint up to {} from {}", position, Long.toHexString(leaderId));
      staging.linkTables();
      lastFlushed = installReceived(position, () -> installed.accept(position)) ? position : gate.flush();
      staging.keepLinkedTables();
      received.incrementAndGet();
      return lastFlushed;
    } catch (IOException | RuntimeException lost) {
      LOG.warn("failed to fetch a checkpoint from member {}: {}", Long.toHexString(leaderId), lost.toString());
      throw new IllegalStateException("failed to fetch a checkpoint", lost);
    }
  }

  private LogPosition receive(long leaderId, byte[] known) throws IOException {
    try (Parts parts = links.openStream(leaderId, Method.CHECKPOINT, known)) {
      return CheckpointReceiver.receive(parts, staging.incoming(), freeSpace());
    }
  }

  private FreeSpace freeSpace() {
    return FreeSpace.of(staging.incoming(), usesReserve ? FreeSpace.FREE_BYTES_MIN / 2 : FreeSpace.FREE_BYTES_MIN);
  }

  /** Installs the checkpoint. Unlike a failed download, a failure here is fatal: the state may be partly replaced. */
  private boolean installReceived(LogPosition position, Runnable afterInstall) throws IOException {
    try {
      return gate.install(position, staging.incoming(), afterInstall);
    } catch (IOException | RuntimeException failure) {
      faults.fault("failed to install a checkpoint", failure);
      throw failure;
    }
  }
}
