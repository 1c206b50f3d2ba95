/**
 * Garbage collection on a node: terminated containers, images, logs, and a reserve for when the disk is full.
 *
 * <p>Start at {@link dev.keelson.agent.runtime.gc.GarbageCollector}. Its worker "garbage collector" runs the periodic
 * tasks, and eviction calls {@code reclaim} from its own thread. The container runtime is behind
 * {@link dev.keelson.agent.runtime.gc.RuntimeContents}.
 *
 * <p>Must not know: the runtime's messages, the API's client.
 */
@NullMarked
package dev.keelson.agent.runtime.gc;

import org.jspecify.annotations.NullMarked;
