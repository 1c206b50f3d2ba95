package dev.keelson.raft;

import java.util.Map;

/**
 * Counts requests between members that append entries to the log. Heartbeats are not counted.
 *
 * @param followers the followers from this member's terms as the leader, by id
 */
public record AppendStats(Flow sent, Flow received, Map<Long, Follower> followers) {
  /** The number of requests since the start, and the recent rates. */
  public record Flow(long count, double requestsPerSecond, double bytesPerSecond) {}

  /**
   * A follower's response times, which are all 0 until its first response.
   *
   * @param failed requests that were rejected or got no response
   */
  public record Follower(
      long succeeded,
      long failed,
      double currentMillis,
      double averageMillis,
      double deviationMillis,
      double minimumMillis,
      double maximumMillis) {}

  public AppendStats {
    followers = Map.copyOf(followers);
  }
}
