/**
 * Benchmarks of the scheduler's decision with JMH, without API server and informers.
 *
 * <p>Start at {@link dev.keelson.bench.schedule.SchedulerBenchmark}. JMH's thread owns a cluster that fills up.
 *
 * <p>Must not know: HTTP, stores.
 */
@NullMarked
package dev.keelson.bench.schedule;

import org.jspecify.annotations.NullMarked;
