/**
 * Runs Keelson, etcd and Kubernetes as processes on loopback. Both stores accept etcd's flags, so the same code starts
 * them.
 *
 * <p>Start at {@link dev.keelson.bench.peer.Cluster}, which owns its processes and their data directories. The main
 * thread starts and stops processes, and one thread per process copies its output.
 *
 * <p>Must not know: workloads, reports.
 */
@NullMarked
package dev.keelson.bench.peer;

import org.jspecify.annotations.NullMarked;
