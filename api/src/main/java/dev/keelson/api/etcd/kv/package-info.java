/**
 * The KV service: Range, Put, DeleteRange, Txn, Compact.
 *
 * <p>Start at {@link dev.keelson.api.etcd.kv.KvService}. Each RPC validates its request, converts it to a command or a
 * query, and converts the result to a response. Calls start on their connection's event loop, and reads run on reader
 * threads. There is no shared state.
 *
 * <p>Must not know: RocksDB, Ratis, HTTP.
 */
@NullMarked
package dev.keelson.api.etcd.kv;

import org.jspecify.annotations.NullMarked;
