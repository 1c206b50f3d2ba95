/**
 * Keeps the memory of a process near what it needs: limits the growth of the heap, and returns unused pages to the
 * kernel when the process is idle (docs/decisions/0046-at-rest.md).
 *
 * <p>Start at {@link dev.keelson.serving.memory.Footprint}. The workers "footprint" and "headroom" own the state.
 *
 * <p>Must not know: what the process does.
 */
@NullMarked
package dev.keelson.serving.memory;

import org.jspecify.annotations.NullMarked;
