/**
 * The console of a plain {@code etcd --console}: its files, and the login of etcd's users.
 *
 * <p>Start at {@link dev.keelson.api.etcd.console.StoreConsole}. Requests arrive on the event loops of the client port.
 * The sessions are in this member's memory, behind the lock of {@link dev.keelson.api.etcd.console.Sessions}.
 *
 * <p>Must not know: keys, what a route does, Kubernetes.
 */
@NullMarked
package dev.keelson.api.etcd.console;

import org.jspecify.annotations.NullMarked;
