/**
 * {@code etcd grpc-proxy}: serves the v3 API by calling members, with shared watches and a cache of serializable reads.
 *
 * <p>Start at {@link dev.keelson.api.etcd.grpcproxy.GrpcProxyCommand}. One loop owns the watches, the cache has a lock,
 * and other calls have no shared state.
 *
 * <p>Must not know: the store of a member, or its users. Members check all permissions, by the client's own token.
 */
@NullMarked
package dev.keelson.api.etcd.grpcproxy;

import org.jspecify.annotations.NullMarked;
