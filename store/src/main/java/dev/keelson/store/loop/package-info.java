/**
 * Runs many tasks on one thread, so that their state needs no locks.
 *
 * <p>Start at {@link dev.keelson.store.loop.Loop}; {@link dev.keelson.store.loop.Inbox} passes frequent items to it.
 * Each loop owns its queue and its timers; only its thread may use the state of its tasks.
 *
 * <p>Must not know: what the tasks do.
 */
@NullMarked
package dev.keelson.store.loop;

import org.jspecify.annotations.NullMarked;
