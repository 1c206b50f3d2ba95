/**
 * The tree of the v2 API as rows, and the commands that change it.
 *
 * <p>Start at {@link dev.keelson.store.v2.tree.TreeApplier}, which executes the commands of a log entry, and at
 * {@link dev.keelson.store.v2.tree.TreeReader}. The applying thread owns the applier; any thread may read a snapshot.
 * {@link dev.keelson.store.v2.tree.TreeRowKey} is the table of row keys.
 *
 * <p>Must not know: clocks, replication, HTTP, watchers, the v3 revision.
 */
@NullMarked
package dev.keelson.store.v2.tree;

import org.jspecify.annotations.NullMarked;
