/**
 * Defines and encodes the contents of the replicated log: commands, replies, and the interface through which
 * replication reaches the store.
 *
 * <p>Start at {@link dev.keelson.store.command.Command}. Commands and replies are immutable, so any thread may use
 * them.
 *
 * <p>Knows: the model. Must not know: RocksDB, Ratis, gRPC, clocks.
 */
@NullMarked
package dev.keelson.store.command;

import org.jspecify.annotations.NullMarked;
