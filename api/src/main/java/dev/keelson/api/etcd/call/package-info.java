/**
 * The plumbing shared by all services of the etcd API: unary calls, reads, proposals, interceptors and limits.
 *
 * <p>Start at {@link dev.keelson.api.etcd.call.Unary}. Calls are owned by their connection's event loop; reads and slow
 * tasks run on the threads of {@link dev.keelson.api.etcd.call.Readers} and
 * {@link dev.keelson.api.etcd.call.SlowTasks}.
 *
 * <p>Must not know: what a particular RPC means, RocksDB, Ratis.
 */
@NullMarked
package dev.keelson.api.etcd.call;

import org.jspecify.annotations.NullMarked;
