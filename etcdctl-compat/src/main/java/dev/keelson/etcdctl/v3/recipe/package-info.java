/**
 * The commands lock and elect, built from transactions, leases and watches, as in etcd's own client. The owner of the
 * oldest key below a name has the lock or leads; each candidate only waits for the one before it.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v3.recipe.RecipeCommands}. The main thread runs the command, one thread renews
 * the lease, and one waits for signals. If a lock is free, {@code etcdctl-quick} usually holds it without Java
 * ({@code hold.c}).
 *
 * <p>Must not know: HTTP/2.
 */
@NullMarked
package dev.keelson.etcdctl.v3.recipe;

import org.jspecify.annotations.NullMarked;
