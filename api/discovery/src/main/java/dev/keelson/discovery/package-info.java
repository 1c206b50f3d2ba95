/**
 * Finds members of etcd by the SRV records of a domain, as etcd, its gateway and etcdctl do with
 * {@code --discovery-srv}, and keeps Java from caching their addresses.
 *
 * <p>Start at {@link dev.keelson.discovery.Discovery}. It is stateless, and lookups block the caller's thread.
 *
 * <p>Must not know: flags, connections.
 */
@NullMarked
package dev.keelson.discovery;

import org.jspecify.annotations.NullMarked;
