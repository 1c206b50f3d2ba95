/**
 * Wraps RocksDB's batches, snapshots, cursors and checkpoints. No other package uses RocksDB.
 *
 * <p>Start at {@link dev.keelson.store.engine.Engine}. The applying thread and the compactor write; any thread reads
 * under a snapshot. Every access keeps the engine open.
 *
 * <p>Must not know: revisions, commands, replication.
 */
@NullMarked
package dev.keelson.store.engine;

import org.jspecify.annotations.NullMarked;
