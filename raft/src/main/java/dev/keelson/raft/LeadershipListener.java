package dev.keelson.raft;

/** Receives changes of leadership. The replica's loop calls it, so it must not block. */
public interface LeadershipListener {
  /** This member leads and has applied everything of earlier terms. */
  void elected(long term);

  /** This member no longer leads. */
  void leadershipLost();

  /** The known leader has changed; {@code leaderId} is 0 if there is none. */
  default void leaderChanged(long leaderId) {}

  /** The cluster has removed this member permanently, and no longer needs it. The process should exit. */
  default void removedFromCluster() {}
}
