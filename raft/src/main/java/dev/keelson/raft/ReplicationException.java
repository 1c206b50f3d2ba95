package dev.keelson.raft;

/** The cluster cannot execute a request at the moment. The kind says whether it may have been executed. */
public final class ReplicationException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Only the TIMED_OUT kinds leave the outcome of a proposal unknown. */
  public enum Kind {
    /** No leader is known, and none appeared in time. Not applied. */
    NO_LEADER,
    /** The leader changed while a read or a query was in progress. */
    LEADER_CHANGED,
    /** No response in time. Outcome unknown. */
    TIMED_OUT,
    /** Timed out, and the leader was lost recently. */
    TIMED_OUT_LEADER_FAILURE,
    /** Timed out, and this member cannot reach the leader. */
    TIMED_OUT_CONNECTION_LOST,
    /** The queue is full. Not applied. */
    TOO_MANY_REQUESTS,
    /** The command exceeds the maximum size of a log entry. Not applied. */
    TOO_LARGE,
    /** Only the leader can do this. */
    NOT_LEADER,
    /** Leadership cannot go to that member. */
    BAD_TRANSFEREE,
    /** This member is stopping. */
    STOPPED
  }

  private final Kind kind;

  public ReplicationException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }
}
