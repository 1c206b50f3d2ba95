/**
 * A client for etcd's v2 API that behaves like etcd's Go client: the choice of endpoints, retries, and parsing
 * responses.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v2.client.Cluster}; {@code KeysClient}, {@code MembersClient} and
 * {@code AuthClient} use it. Only the main thread runs them. {@code Cluster} owns the list of endpoints and their
 * order.
 *
 * <p>Must not know: flags, commands, how responses are printed.
 */
@NullMarked
package dev.keelson.etcdctl.v2.client;

import org.jspecify.annotations.NullMarked;
