/**
 * Runs the pods that request fencing only while the node holds its lease.
 *
 * <p>Start at {@link dev.keelson.agent.fencing.FencedPods}. Its worker "fencing guard" owns the pods, and sends
 * all requests to the guard; two more workers renew the lease and claim the pods. The guard is a process of its own,
 * from {@code src/main/c/guard.c}, which kills each pod at its deadline.
 *
 * <p>Must not know: the container runtime, the life cycle of pods.
 */
@NullMarked
package dev.keelson.agent.fencing;

import org.jspecify.annotations.NullMarked;
