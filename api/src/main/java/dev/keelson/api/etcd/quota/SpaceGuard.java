package dev.keelson.api.etcd.quota;

import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.store.Store;
import dev.keelson.store.command.Reply;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refuses requests that exceed the quota, and then raises the alarm for the whole cluster. Thread-safe. */
public final class SpaceGuard {
  private static final Logger LOG = LoggerFactory.getLogger(SpaceGuard.class);

  private static final String DISK_SHORT = "the disk of this member has less than 128 MiB left: free some space;"
      + " writes resume at 256 MiB";

  private static final String HISTORY_TOO_LONG = "not enough disk space on this member to delete so many keys: deleted"
      + " keys are copied to the history, where they stay until compaction; delete fewer at a time, and"
      + " compact in between";

  /** Deletions up to this size are always allowed: a single key can be as large, and space is reserved for it. */
  private static final long DELETION_BYTES_SMALL = 1L << 20;

  private final Quota quota;
  private final Supplier<Space> space;
  private final LongSupplier dataBytes;
  private final BooleanSupplier alarmRaised;
  private final BooleanSupplier isNeeded;
  private final Function<Boolean, CompletableFuture<Reply>> raiseAlarm;

  /** The cause of the last refusal, kept so that space freed just afterwards does not shift the blame to the quota. */
  private volatile boolean refusedForDisk;

  /**
   * Creates the guard of one member.
   *
   * @param dataBytes the size of live data and history; read only when the files exceed the quota
   * @param alarmRaised whether this member's NOSPACE alarm is raised; read only when a request does not fit
   * @param isNeeded whether this member cannot step aside
   * @param raiseAlarm raises the alarm; its argument is whether the cause is the disk
   */
  public SpaceGuard(
      Quota quota,
      Supplier<Space> space,
      LongSupplier dataBytes,
      BooleanSupplier alarmRaised,
      BooleanSupplier isNeeded,
      Function<Boolean, CompletableFuture<Reply>> raiseAlarm) {
    this.quota = quota;
    this.space = space;
    this.dataBytes = dataBytes;
    this.alarmRaised = alarmRaised;
    this.isNeeded = isNeeded;
    this.raiseAlarm = raiseAlarm;
  }

  /**
   * Returns the size of a store's live data and history. While a compaction is being carried out it is not known and
   * counts as 0, so that a write right after it does not raise the alarm again.
   */
  public static LongSupplier dataBytes(Store store) {
    return () -> store.isCompacting() ? 0 : store.dataBytes();
  }

  public boolean allows(long cost) {
    Space now = space.get();
    if (quota.allows(cost, now)) {
      return true;
    }
    boolean forDisk = refusesForDisk(now);
    if (!forDisk && fitsQuota(cost, now)) {
      return true;
    }
    refusedForDisk = forDisk;
    return false;
  }

  /** Until it has stepped aside, a member stores the writes of the others, so refusing its own would save nothing. */
  private boolean refusesForDisk(Space now) {
    return Quota.isDiskShort(now) && (!Quota.hasReserve(now) || isNeeded.getAsBoolean());
  }

  /** Uses the smaller of file size and data size: files are compressed, but also hold rows not yet dropped. */
  private boolean fitsQuota(long cost, Space now) {
    return quota.isWithin(now.storedBytes() + cost) || quota.isWithin(dataBytes.getAsLong() + cost);
  }

  /** Whether a quarter of the quota would still be free after a write of that cost. */
  public boolean hasSpareQuota(long cost) {
    Space now = space.get();
    return !refusesForDisk(now) && fitsQuota(cost + quota.effectiveBytes() / 4, now);
  }

  /** Whether this member's disk is too full for writes, whatever the quota says. */
  public boolean isDiskShort() {
    return Quota.isDiskShort(space.get());
  }

  /** Returns the quota in bytes; negative if there is none. */
  public long quotaBytes() {
    return quota.effectiveBytes();
  }

  /**
   * Whether keys of this total size may be deleted. Deleted keys are written again as history. If that filled the disk,
   * the member would exit, and would do so again at each start, because the deletion is in the log.
   */
  public boolean allowsDeletion(long bytes) {
    return bytes <= DELETION_BYTES_SMALL
        || space.get().diskFreeBytes() - bytes - bytes / 2 > Quota.DISK_FREE_BYTES_MIN / 2;
  }

  /** Whether even deleting all keys would fit, in which case a deletion need not be measured. */
  public boolean allowsDeletionOfAll() {
    return allowsDeletion(space.get().storedBytes());
  }

  /** Returns the error for a deletion that does not fit. It raises no alarm, because a smaller deletion can succeed. */
  public static StatusRuntimeException deletionRefusal() {
    return EtcdError.NO_SPACE.status().augmentDescription(HISTORY_TOO_LONG).asRuntimeException();
  }

  /** Fails a request that {@link #allows} has rejected, with NOSPACE after raising the alarm. */
  public <A> CompletableFuture<A> refuse() {
    if (alarmRaised.getAsBoolean()) {
      return CompletableFuture.failedFuture(refusal());
    }
    boolean forDisk = refusedForDisk;
    if (forDisk && !isNeeded.getAsBoolean()) {
      return CompletableFuture.failedFuture(EtcdError.NO_LEADER.exception()); // clients then try another member
    }
    LOG.atWarn().addKeyValue("quota-size-bytes", quota.effectiveBytes())
        .addKeyValue("stored-bytes", space.get().storedBytes())
        .addKeyValue("data-bytes", dataBytes.getAsLong())
        .addKeyValue("disk-free-bytes", space.get().diskFreeBytes())
        .log(forDisk ? "alarm NOSPACE is raised: " + DISK_SHORT
            : "alarm NOSPACE is raised: free space, compact, and disarm the alarm to write again");
    return raiseAlarm.apply(forDisk).handle((_, _) -> {
      throw refusal();
    });
  }

  /** Appends the cause if the disk is full. The message still begins with etcd's text, which clients match. */
  private StatusRuntimeException refusal() {
    return isDiskShort()
        ? EtcdError.NO_SPACE.status().augmentDescription(DISK_SHORT).asRuntimeException()
        : EtcdError.NO_SPACE.exception();
  }
}
