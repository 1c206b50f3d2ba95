package dev.keelson.bench.campaign.judge;

/**
 * The time limits of the rules, in milliseconds.
 *
 * @param requests how long requests may fail after a fault begins or ends
 * @param stateless the time until an unreachable stateless pod is replaced
 * @param fenced the same for a fenced pod
 * @param holders how long two machines may respond for one address
 * @param status the time until {@code keelson status} names a lasting fault
 * @param recovery the time until the cluster is healthy after an episode
 * @param judgesProgress whether to check the rules that a busy host can break: requests, replacements, the status and
 *     needless kills
 */
public record Limits(
    long requests, long stateless, long fenced, long holders, long status, long recovery, boolean judgesProgress) {
  /** The limits for an idle host. */
  public static final Limits STRICT = new Limits(5_000, 30_000, 60_000, 6_000, 30_000, 120_000, true);
  public static final Limits SAFETY = new Limits(5_000, 30_000, 60_000, 30_000, 30_000, 300_000, false);
}
