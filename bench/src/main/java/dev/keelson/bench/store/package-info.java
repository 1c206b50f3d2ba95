/**
 * Benchmarks of the store with JMH, without log and network.
 *
 * <p>Start at {@link dev.keelson.bench.store.StoreBenchmark}. Each benchmark runs on JMH's threads, and owns a copy of
 * one filled store.
 *
 * <p>Must not know: Raft, gRPC.
 */
@NullMarked
package dev.keelson.bench.store;

import org.jspecify.annotations.NullMarked;
