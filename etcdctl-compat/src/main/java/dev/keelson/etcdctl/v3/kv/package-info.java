/**
 * The commands put, get, del, txn and compaction.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v3.kv.KeyCommands}. Each command has its own class. The main thread owns
 * everything.
 *
 * <p>Must not know: HTTP/2, the output formats.
 */
@NullMarked
package dev.keelson.etcdctl.v3.kv;

import org.jspecify.annotations.NullMarked;
