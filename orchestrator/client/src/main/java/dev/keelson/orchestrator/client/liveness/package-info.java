/**
 * What servers and agents share to detect failed nodes: heartbeat intervals, node annotations, and probes that
 * distinguish a dead machine from a slow one.
 *
 * <p>Start at {@link dev.keelson.orchestrator.client.liveness.KernelProbe}. The code is stateless, and runs on the
 * caller's thread.
 *
 * <p>Must not know: what follows from a result.
 */
@NullMarked
package dev.keelson.orchestrator.client.liveness;

import org.jspecify.annotations.NullMarked;
