package dev.keelson.orchestrator.replication;

/**
 * What the kernel shows of one DRBD device.
 *
 * @param isFrozen whether writes block, because the primary has lost a peer that may be current
 */
public record DrbdState(boolean isPrimary, Disk disk, Connection connection, boolean isPeerPrimary, Disk peerDisk,
    boolean isFrozen) {
  /** The state of a device that is not configured. */
  public static final DrbdState DETACHED =
      new DrbdState(false, Disk.DISKLESS, Connection.STAND_ALONE, false, Disk.UNKNOWN, false);

  public enum Disk {
    /** There is no disk, or it has failed. */
    DISKLESS,
    /** The data is blank, or a resynchronisation has overwritten only a part of it. */
    INCONSISTENT,
    /** DRBD itself knows that the peer has newer data. */
    OUTDATED,
    /** The disk was attached, and has not met its peer since. */
    CONSISTENT,
    UP_TO_DATE,
    UNKNOWN
  }

  public enum Connection { STAND_ALONE, CONNECTING, CONNECTED }

  /** Whether both copies have the same data, and each write reaches both. */
  public boolean isInSync() {
    return connection == Connection.CONNECTED && disk == Disk.UP_TO_DATE && peerDisk == Disk.UP_TO_DATE;
  }

  boolean isUsable() {
    return disk == Disk.UP_TO_DATE || disk == Disk.CONSISTENT;
  }

  /** Whether writes may have missed this disk. A device that is being set up or taken down gets none. */
  boolean hasFailed() {
    return isPrimary ? disk != Disk.UP_TO_DATE : disk == Disk.DISKLESS && connection != Connection.STAND_ALONE;
  }
}
