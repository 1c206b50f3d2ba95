/**
 * The Kubernetes API server, on an etcd-compatible store. Start at the package {@code server}.
 *
 * <p>Objects are Jackson trees ({@code ObjectNode}); {@link dev.keelson.orchestrator.schema} describes their fields. A
 * kind is a row of a table, never a class. Every package below says which thread owns its state.
 *
 * <p>Must not know: Raft, RocksDB, Netty.
 */
@NullMarked
package dev.keelson.orchestrator;

import org.jspecify.annotations.NullMarked;
