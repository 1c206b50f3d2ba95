/**
 * The workloads, and the loops that run them against any etcd endpoints. Every run is limited in time or in requests; a
 * run with an error has no result.
 *
 * <p>Start at {@link dev.keelson.bench.load.Workloads} and {@link dev.keelson.bench.load.Dataset}. A
 * {@link dev.keelson.bench.measure.RunRecorder} owns the measurements of a run; each HTTP client owns its script. The
 * main thread starts a run and waits, while its clients run on Netty's event loops or virtual threads.
 *
 * <p>Must not know: which program serves the endpoints, how it was started.
 */
@NullMarked
package dev.keelson.bench.load;

import org.jspecify.annotations.NullMarked;
