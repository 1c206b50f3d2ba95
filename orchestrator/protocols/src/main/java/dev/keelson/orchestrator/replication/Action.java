package dev.keelson.orchestrator.replication;

/** What a node can do with its copy. Each action can be interrupted at any point, and repeated. */
public enum Action {
  NONE(false),
  /** Creates a blank copy. */
  CREATE(true),
  /** Turns the disk image in the volume's directory into a copy with a new key, which counts as having all data. */
  ADOPT(true),
  DELETE(true),
  /** Keeps the data for the administrator, outside the volume's directory. */
  SET_ASIDE(true),
  /** Sets up the device, without connecting it. */
  ATTACH(true),
  /** Takes the device down. */
  DETACH(true),
  CONNECT(false),
  /** Connects, and accepts the peer's data even if this copy has writes of its own. None of them was acknowledged. */
  CONNECT_AS_OUTDATED(false),
  /** Drops the connection as a broken network would. In an orderly one, the secondary would mark itself outdated. */
  DISCONNECT(false),
  /** Declares two blank copies equal. */
  SKIP_FIRST_SYNC(false),
  /** Fails unless the device is connected. */
  PROMOTE(false),
  /** Sets {@link LocalCopy.Stored#writesAlone}, and promotes. */
  PROMOTE_ALONE(false),
  /** Like {@link #PROMOTE_ALONE}, even for a disk that DRBD knows to be outdated. */
  FORCE_PROMOTE(false),
  /** Sets {@link LocalCopy.Stored#writesAlone}, and lets blocked writes go on. */
  RESUME_ALONE(false),
  /** Clears {@link LocalCopy.Stored#writesAlone}. */
  END_ALONE(false),
  /** Formats the device first, if the volume is new. */
  MOUNT(true),
  UNMOUNT(true),
  DEMOTE(true),
  /** Makes all further writes fail, and kills the pods before they can learn the result of those that are blocked. */
  CUT_OFF(false),
  /** Fails the pods that wait for this copy, so that their controllers create them where the other copy is. */
  TURN_AWAY(false),
  /** Allocates the image in full, at the size in the record. */
  GROW_IMAGE(true),
  GROW_FILE_SYSTEM(true);

  private final boolean mayBlock;

  Action(boolean mayBlock) {
    this.mayBlock = mayBlock;
  }

  /** Whether it can take long, or wait for blocked writes. It then runs beside the action that unblocks them. */
  public boolean mayBlock() {
    return mayBlock;
  }
}
