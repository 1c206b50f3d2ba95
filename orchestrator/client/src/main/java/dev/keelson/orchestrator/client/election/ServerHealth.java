package dev.keelson.orchestrator.client.election;

/** This server's view of which other servers have failed. Thread-safe. */
public interface ServerHealth {
  enum State {
    /** It responds, or this server cannot tell. */
    NOT_LOST,
    /** Its process exists, but has not responded for seconds. */
    HUNG,
    /** Its process or machine is gone, or it is cut off from the majority, or short of disk space. */
    DOWN
  }

  /** The ID of this server. No two running processes have the same. */
  String self();

  /** Whether the cluster has no other server. May block. */
  boolean isAlone();

  /** Whether this server's member leads the store. */
  boolean leadsStore();

  /** Whether this server is leaving its work to the others, because it is short of disk space or shutting down. */
  boolean isLeaving();

  State stateOf(String server);

  /** Runs {@code changed}, which must not block, whenever a state has changed, until the returned task is run. */
  Runnable listen(Runnable changed);
}
