/**
 * Log lines in etcd's format, because operators' tools parse them.
 *
 * <p>Enter at {@link dev.keelson.serving.log.Logs}. Logback owns the state.
 *
 * <p>Must not know: anything of this product except its package names.
 */
@NullMarked
package dev.keelson.serving.log;

import org.jspecify.annotations.NullMarked;
