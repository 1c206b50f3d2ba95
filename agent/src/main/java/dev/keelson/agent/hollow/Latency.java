package dev.keelson.agent.hollow;

import java.time.Duration;

/**
 * How long simulated operations take, and how often they fail.
 *
 * @param pull the time to pull an image
 * @param start the time to start a container
 * @param stop the time from a stop request to the container's exit
 * @param run the run time of a command that exits and does not sleep
 * @param failureRate the fraction of pulls and starts that fail, from 0 to 1
 */
public record Latency(Duration pull, Duration start, Duration stop, Duration run, double failureRate) {
  public static final Latency NONE =
      new Latency(Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ZERO, 0);
}
