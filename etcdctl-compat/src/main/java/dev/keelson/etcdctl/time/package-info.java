/**
 * Deadlines and periodic work. Start at {@link dev.keelson.etcdctl.time.Deadline}. Everything is immutable, and runs on
 * the caller's thread.
 *
 * <p>Must not know: what its callers wait for.
 */
@NullMarked
package dev.keelson.etcdctl.time;

import org.jspecify.annotations.NullMarked;
