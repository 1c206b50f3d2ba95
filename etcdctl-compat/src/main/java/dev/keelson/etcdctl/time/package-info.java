/**
 * Deadlines and periodic work. Enter at {@link dev.keelson.etcdctl.time.Deadline}. Nothing here has a state.
 *
 * <p>Must not know: what waits.
 */
@NullMarked
package dev.keelson.etcdctl.time;

import org.jspecify.annotations.NullMarked;
