package dev.keelson.api.etcd.quota;

import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.file.FileSync;
import dev.keelson.raft.Participation;
import dev.keelson.raft.Replica;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Reply;
import dev.keelson.store.loop.Loop;
import dev.keelson.store.model.Alarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports a shortage of disk space to the replica, raises this member's NOSPACE alarm if it cannot step aside, and
 * disarms that alarm afterwards. Its loop owns the state; any thread may call {@link #listen} and {@link #raise}.
 *
 * <p>An alarm has no field for its cause. An empty file, which needs no data block, marks an alarm that was raised for
 * the disk. Other alarms are left to the operator.
 */
public final class DiskWatch {
  private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);

  /** The free space at which a shortage ends. It has a margin, so catching up does not cause the next shortage. */
  private static final long RESUME_BYTES = 2 * Quota.DISK_FREE_BYTES_MIN;

  /** How long a server has to hand over its Leases and the API's virtual IP, counted in measurements. */
  static final int HAND_OVER_MEASUREMENTS = (int) Duration.ofSeconds(4).dividedBy(SpaceMeter.PERIOD);

  private final Loop loop;
  private final Replica replica;
  private final Alarm alarm;
  private final BooleanSupplier isRaised;
  private final Path mark;
  private final Duration timeout;
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();
  private CompletableFuture<?> pending = CompletableFuture.completedFuture(true);
  private Space space = new Space(0, Long.MAX_VALUE);
  private boolean isShort;
  private int handOverMeasurementsLeft;
  private boolean isMarked;
  private boolean wasRaised;
  private boolean wasAside;
  private boolean isBehind;

  /** A change of this member's state that listeners are notified of. */
  public enum Change { STEPPED_ASIDE, CAUGHT_UP, ALARM_CLEARED }

  /** Called on the loop; must not block. */
  @FunctionalInterface
  public interface Listener {
    void changed(Change change, long freeBytes);
  }

  public DiskWatch(
      Loop loop, Replica replica, Alarm alarm, BooleanSupplier isRaised, Path directory, Duration timeout) {
    this.loop = loop;
    this.replica = replica;
    this.alarm = alarm;
    this.isRaised = isRaised;
    this.mark = directory.resolve("disk-alarm");
    this.timeout = timeout;
    this.isMarked = Files.exists(mark);
  }

  public void listen(Listener listener) {
    listeners.add(listener);
  }

  /** Raises the alarm for a write that does not fit. */
  public CompletableFuture<Reply> raise(boolean forDisk) {
    return CompletableFuture.runAsync(() -> {
      if (!isRaised.getAsBoolean()) {
        setMark(forDisk);
      }
    }, loop::post).thenCompose(_ -> replica.propose(new Command.RaiseAlarm(alarm), timeout));
  }

  /** Must be called with each measurement. */
  public void onMeasurement(Space measured) {
    space = measured;
    boolean nowShort = (isShort || isMarked) ? measured.diskFreeBytes() < RESUME_BYTES : Quota.isDiskShort(measured);
    if (nowShort != isShort) {
      isShort = nowShort;
      handOverMeasurementsLeft = isShort ? HAND_OVER_MEASUREMENTS : 0;
      report();
    } else if (handOverMeasurementsLeft > 0) {
      handOverMeasurementsLeft = Quota.hasReserve(measured) ? handOverMeasurementsLeft - 1 : 0;
      report();
    }
    boolean isAside = replica.isAside();
    if (isAside && !wasAside) {
      isBehind = true;
      LOG.warn("this member has stepped aside, because its disk has only {} MiB free; it serves again at {} MiB",
          measured.diskFreeBytes() >> 20, RESUME_BYTES >> 20);
      announce(Change.STEPPED_ASIDE);
    }
    wasAside = isAside;
    if (!isAside && pending.isDone()) {
      step();
    }
  }

  private void report() {
    replica.reportDisk(isShort, isMarked || handOverMeasurementsLeft > 0);
  }

  /** Takes the next step toward the right alarm state. A failed step is repeated at the next measurement. */
  private void step() {
    if (isBehind) {
      pending = replica.readBarrier(timeout).thenRunAsync(this::caughtUp, loop::post);
    } else if (isMarked && (!isShort || replica.participation() == Participation.LEAVING)) {
      pending = replica.propose(new Command.DisarmAlarm(alarm), timeout).thenAcceptAsync(this::disarmed, loop::post);
    } else if (needsAlarm()) {
      // Without the barrier, a member that is cut off would stop all writes as soon as it is back.
      pending = replica.readBarrier(timeout).thenComposeAsync(_ -> raiseIfNeeded(), loop::post);
    } else if (isMarked && isRaised.getAsBoolean()) {
      wasRaised = replica.isRecovered();
    } else if (wasRaised) {
      setMark(false); // disarmed by hand
    }
  }

  private boolean needsAlarm() {
    return Quota.isDiskShort(space) && replica.participation() == Participation.NEEDED && !isRaised.getAsBoolean();
  }

  private CompletableFuture<Boolean> raiseIfNeeded() {
    if (!needsAlarm()) {
      return CompletableFuture.completedFuture(false);
    }
    LOG.warn("alarm NOSPACE is raised: this member is needed for the majority, and its disk has only {} MiB free; the"
        + " alarm clears at {} MiB", space.diskFreeBytes() >> 20, RESUME_BYTES >> 20);
    return raise(true).thenApply(_ -> true);
  }

  private void caughtUp() {
    isBehind = false;
    LOG.info("this member has caught up and serves again");
    announce(Change.CAUGHT_UP);
  }

  private void disarmed(Reply reply) {
    setMark(false);
    if (reply instanceof Reply.Alarms touched && !touched.alarms().isEmpty()) {
      LOG.info("alarm NOSPACE is cleared: {}", isShort ? "the other members have room" : "the disk has room again");
      announce(Change.ALARM_CLEARED);
    }
  }

  private void announce(Change change) {
    listeners.forEach(listener -> listener.changed(change, space.diskFreeBytes()));
  }

  private void setMark(boolean wanted) {
    wasRaised = false;
    if (wanted == isMarked) {
      return;
    }
    isMarked = wanted;
    report();
    try {
      if (wanted) {
        AtomicFile.at(mark).write("");
      } else {
        Files.deleteIfExists(mark);
        FileSync.sync(mark.resolveSibling(""));
      }
    } catch (IOException failed) {
      LOG.warn("failed to update {}; check \"etcdctl alarm list\" after a restart: {}", mark, failed.toString());
    }
  }
}
