/**
 * The v3 API as JSON over HTTP: every RPC has a path below {@code /v3/} that accepts POST requests.
 *
 * <p>Start at {@link dev.keelson.api.etcd.gateway.Gateway}. It calls the same services as a gRPC client, and converts
 * their messages by their descriptors. A call is owned by the thread that responds to it; there is no other state.
 *
 * <p>Must not know: what a method does, the store, Netty's channels.
 */
@NullMarked
package dev.keelson.api.etcd.gateway;

import org.jspecify.annotations.NullMarked;
