/**
 * The commands lease grant, revoke, timetolive, list and keep-alive.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v3.lease.LeaseCommands}; {@link dev.keelson.etcdctl.v3.lease.LeaseRenewer}
 * keeps a lease alive for other commands too. The commands run on the main thread.
 *
 * <p>Must not know: HTTP/2, the output formats.
 */
@NullMarked
package dev.keelson.etcdctl.v3.lease;

import org.jspecify.annotations.NullMarked;
