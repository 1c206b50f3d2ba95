package dev.keelson.orchestrator.operations.backup;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.base.time.Backoff;
import dev.keelson.orchestrator.operations.backup.BackupState.Failure;
import dev.keelson.orchestrator.operations.backup.BackupState.VerifiedBackup;
import dev.keelson.orchestrator.operations.backup.volume.VolumeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a server takes a backup. The time of the last good backup is on disk, so restarts do not postpone the
 * next. The worker "backup" calls {@link #tick}; any thread may read.
 */
final class Schedule {
  private static final Logger LOG = LoggerFactory.getLogger(Schedule.class);

  /** Starts short, so that a brief fault does not degrade the cluster for minutes. Retries wait for a tick. */
  private static final Backoff RETRIES = new Backoff(Duration.ofSeconds(30), Duration.ofMinutes(5));
  /** How long a backup may be due before that is a problem. */
  private static final Duration GRACE = Duration.ofHours(1);

  private final Duration interval;
  private final BackupFlags targets;
  private final Saver saver;
  private final BackupState state;
  private final InstantSource clock;
  private final Consumer<String> failures;
  private Optional<Failure> reported = Optional.empty();
  private int failuresInARow;
  private Optional<Instant> lastInterim = Optional.empty();
  private volatile @Nullable Instant dueSince;
  /** A failure that could not be written, because the disk is full. */
  private volatile @Nullable Failure unrecorded;

  /** {@code failures} gets the message of each failed attempt, also of {@code keelson backup save}. */
  Schedule(Duration interval, BackupFlags targets, Saver saver, BackupState state, InstantSource clock,
      Consumer<String> failures) {
    this.interval = interval;
    this.targets = targets;
    this.saver = saver;
    this.state = state;
    this.clock = clock;
    this.failures = failures;
  }

  Duration interval() {
    return interval;
  }

  /** Empty if no volumes are backed up on a schedule. */
  Optional<String> volumesRepository() {
    return interval.isZero() ? Optional.empty() : targets.volumes().map(VolumeSettings::base);
  }

  Optional<VerifiedBackup> lastGood() {
    return state.lastGood();
  }

  Optional<BackupState.LastRehearsal> rehearsed() {
    return state.rehearsed();
  }

  Optional<Failure> failure() {
    return Optional.ofNullable(unrecorded).or(state::failure);
  }

  /** Counts from when this process first found a backup due, so time spent off or suspended does not count. */
  boolean isOverdue() {
    var since = dueSince;
    return since != null && clock.instant().isAfter(since.plus(GRACE));
  }

  /** Takes a backup or retries a failed one, if that is due. */
  void tick() throws InterruptedException {
    logNewFailure();
    var due = dueReason();
    if (due.isEmpty() || dueSince == null) {
      dueSince = due.isEmpty() ? null : clock.instant();
    }
    var failure = failure();
    var pause = Collections.min(List.of(RETRIES.after(failuresInARow), interval));
    if (failure.isPresent() ? hasPassed(pause, Instant.parse(failure.get().time())) : due.isPresent()) {
      attempt();
      logNewFailure();
    }
  }

  private void attempt() throws InterruptedException {
    var before = state.failure();
    unrecorded = null;
    try {
      var lock = saver.tryLock();
      if (lock.isPresent()) {
        try (var _ = lock.get()) {
          saveOrDistribute();
        }
      } else if (lastInterim.filter(time -> !hasPassed(interval, time)).isEmpty()) { // a command waits for volumes
        lastInterim = Optional.of(clock.instant());
        saver.saveInterim(targets);
      }
    } catch (IOException | UserError failed) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (state.failure().equals(before)) {
        unrecorded = new Failure(clock.instant().toString(), Causes.of(failed), false);
      }
    }
  }

  private void saveOrDistribute() throws InterruptedException {
    // The command that held the lock may have saved one.
    var failure = state.failure();
    var reason = dueReason().or(() -> failure.filter(last -> !last.saved()).map(_ -> "scheduled"));
    if (reason.isPresent()) {
      LOG.info("Saved the backup {}", saver.save(targets, reason.get(), true, interval).location());
    } else if (failure.isPresent()) {
      // A new backup for each failed upload would push the older ones out of the directory.
      saver.distribute(targets, lastGood().orElseThrow(), interval);
    }
    dueSince = null;
  }

  /** Why a backup is due; empty if none is. */
  private Optional<String> dueReason() {
    var last = lastGood().filter(good -> Files.exists(Path.of(good.file())));
    if (last.isEmpty() || hasPassed(interval, last.get().manifest().taken())) {
      return Optional.of("scheduled");
    }
    return saver.fingerprint(targets).filter(now -> !now.equals(last.get().fingerprint())).map(_ -> "change");
  }

  /** Whether the time has passed, or the clock was set back by as much. */
  private boolean hasPassed(Duration time, Instant since) {
    return Duration.between(since, clock.instant()).abs().compareTo(time) >= 0;
  }

  private void logNewFailure() {
    var failure = failure();
    if (failure.isEmpty()) {
      failuresInARow = 0;
    } else if (!failure.equals(reported)) {
      failuresInARow++;
      LOG.warn("Failed to back up this server; will retry: {}", failure.get().message());
      failures.accept(failure.get().message());
    }
    reported = failure;
  }
}
