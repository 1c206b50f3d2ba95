/**
 * A client for etcd that behaves like its Go client: endpoints, the connection to one of them, retries, and log lines.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v3.client.Client}. {@link dev.keelson.etcdctl.v3.client.Rpcs} lists etcd's
 * methods. {@code SharedEndpoints} has the state of the connections. Calls block their caller, which may be any thread.
 * A connection with a stream also has a thread that pings it.
 *
 * <p>Must not know: commands and how responses are printed.
 */
@NullMarked
package dev.keelson.etcdctl.v3.client;

import org.jspecify.annotations.NullMarked;
