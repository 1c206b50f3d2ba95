package dev.keelson.bench.contest;

import dev.keelson.bench.measure.Window;
import java.nio.file.Path;
import java.time.Duration;

/**
 * How long and how often to measure.
 *
 * @param rounds how often the sides take turns
 * @param scale the number of requests in a measurement, in percent of the default
 * @param idle how long cold members are idle before their first request
 * @param warmUp the time after which no further pass of the warm-up begins
 * @param rest how long processes are left alone before and while they are measured at rest
 * @param quick whether this is a smoke test, which does not wait for background work to end
 * @param under the parent of the data directories
 */
public record Plan(int rounds, int scale, Duration idle, Duration warmUp, Window rest, boolean quick, Path under) {}
