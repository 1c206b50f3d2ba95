package dev.keelson.bench.contest;

import dev.keelson.bench.measure.Window;
import java.nio.file.Path;
import java.time.Duration;

/**
 * How long and how often to measure.
 *
 * @param rounds how often the sides take turns
 * @param measured the duration of one measurement under load
 * @param idle how long cold members are idle before their first request
 * @param warmUp the longest warm-up
 * @param rest how long processes are left alone before and while they are measured at rest
 * @param repeats of short measurements, such as starts and faults
 * @param under where data directories are made
 */
public record Plan(
    int rounds, Duration measured, Duration idle, Duration warmUp, Window rest, int repeats, Path under) {
  /** The rows with TLS have no targets, and get half the time. */
  int rounds(boolean tls) {
    return tls ? Math.ceilDiv(rounds, 2) : rounds;
  }
}
