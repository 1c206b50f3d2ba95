package dev.keelson.api.etcd.metrics;

import dev.keelson.base.meter.Timings;
import java.util.function.LongSupplier;

/**
 * Counters of a member for applying and reading.
 *
 * @param commits how long applying a log entry took, with its write to the backend
 * @param slowApplies entries that took longer than expected
 * @param failedReadIndexes linearizable reads whose read index failed
 * @param lateReadIndexes linearizable reads whose read index timed out
 */
public record WorkCounters(
    Timings commits, LongSupplier slowApplies, LongSupplier failedReadIndexes, LongSupplier lateReadIndexes) {}
