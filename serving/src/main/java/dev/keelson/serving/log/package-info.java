/**
 * Writes log lines in etcd's format, because operators' tools parse them.
 *
 * <p>Start at {@link dev.keelson.serving.log.Logs}. The thread that logs a line also writes it.
 *
 * <p>Must not know: anything of this product except its package names.
 */
@NullMarked
package dev.keelson.serving.log;

import org.jspecify.annotations.NullMarked;
