/**
 * The only ways to run work in the background, or to wait. {@code ArchitectureTest} refuses others.
 *
 * <ul>
 *   <li>{@link dev.keelson.base.worker.Worker} runs work that repeats, and owns the state of that work.
 *   <li>{@link dev.keelson.base.worker.Threads} starts a thread for one blocking request or stream.
 *   <li>{@link dev.keelson.base.worker.Wait} blocks the caller until a condition holds, or a deadline passes.
 * </ul>
 *
 * <p>Must not know: what the work is.
 */
@NullMarked
package dev.keelson.base.worker;

import org.jspecify.annotations.NullMarked;
