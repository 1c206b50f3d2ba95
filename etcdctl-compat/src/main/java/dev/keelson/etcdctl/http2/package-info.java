/**
 * A small HTTP/2 client (RFC 9113) with HPACK (RFC 7541), for a program that runs only one command.
 *
 * <p>Start at {@link dev.keelson.etcdctl.http2.Connection}. One thread per connection reads frames and puts their
 * content into the streams' mailboxes, on which the users of the streams block. Shared state is only in {@code
 * SendWindows}, {@code StreamTable} and {@code SharedFrameWriter}.
 *
 * <p>Knows: sockets, frames, header fields. Must not know: gRPC, protobuf, etcd.
 */
@NullMarked
package dev.keelson.etcdctl.http2;

import org.jspecify.annotations.NullMarked;
