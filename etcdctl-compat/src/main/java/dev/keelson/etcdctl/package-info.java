/**
 * etcdctl: the command line of etcd's v3 API, and of its v2 API with {@code ETCDCTL_API=2}.
 *
 * <p>Start at {@link dev.keelson.etcdctl.Main}. One process runs one command. The main thread runs it. Each connection
 * has a reader thread ({@code http2}), and packages name any further threads.
 *
 * <p>Must not know: the server's packages. They only share etcd's protobuf messages.
 */
@NullMarked
package dev.keelson.etcdctl;

import org.jspecify.annotations.NullMarked;
