/**
 * Garbage collection on a node: terminated containers, images, logs, and a reserve for when the disk is full.
 *
 * <p>Enter at {@link dev.keelson.agent.runtime.gc.GarbageCollector}. What to delete is computed from values; the
 * container runtime has the state, behind {@link dev.keelson.agent.runtime.gc.RuntimeContents}.
 *
 * <p>Must not know: the runtime's messages, the API's client.
 */
@NullMarked
package dev.keelson.agent.runtime.gc;

import org.jspecify.annotations.NullMarked;
