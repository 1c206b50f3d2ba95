package dev.keelson.orchestrator.replication;

/** What a node knows about a replicated volume, apart from the record and its own copy. */
public enum Circumstance {
  /** A pod of this node uses the volume, or waits for it. */
  WANTED,
  /** Containers of this node may have the volume mounted. */
  USED,
  /** The other node is silent, fenced or deleted. A mistake here costs availability, but never data. */
  PEER_LOST,
  /** This machine is shutting down, and its pods have stopped. */
  SHUTTING_DOWN,
  /** The claim is gone, and the data is to be deleted. */
  RELEASED,
  /** A restore may rename the volume's directory at any time. */
  HELD,
  /** An action is running that {@link Action#mayBlock may block}. */
  BUSY,
  /** Attaching the disk has failed several times in a row. */
  CANNOT_ATTACH,
  /** The image has been allocated since the record's size last changed. Formatting and growing punch holes. */
  ALLOCATED,
  /** The file system has been grown to the images' size in the record. */
  GROWN
}
