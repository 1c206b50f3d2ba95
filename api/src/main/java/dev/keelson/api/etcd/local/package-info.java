/**
 * etcd's data model for other code in the same process. It uses the same reads, proposals, quota and watch hub as the
 * gRPC services, but no messages and sockets.
 *
 * <p>Start at {@link dev.keelson.api.etcd.local.LocalKv}, which is thread-safe; a
 * {@link dev.keelson.api.etcd.local.LocalWatch} belongs to the thread that reads it.
 *
 * <p>Must not know: who uses it, HTTP. Its public methods use no types of the store or of Raft.
 */
@NullMarked
package dev.keelson.api.etcd.local;

import org.jspecify.annotations.NullMarked;
