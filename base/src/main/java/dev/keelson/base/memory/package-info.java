/**
 * Returns pages of memory to the kernel.
 *
 * <p>Start at {@link dev.keelson.base.memory.Pages}, which is thread-safe.
 *
 * <p>Must not know: what the memory is used for.
 */
@NullMarked
package dev.keelson.base.memory;

import org.jspecify.annotations.NullMarked;
