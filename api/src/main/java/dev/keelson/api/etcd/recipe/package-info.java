/**
 * Locks and elections that run on the server: {@code v3lockpb.Lock} and {@code v3electionpb.Election}.
 *
 * <p>Start at {@link dev.keelson.api.etcd.recipe.LockService} and {@link dev.keelson.api.etcd.recipe.ElectionService}.
 * Both call the other services on behalf of their caller. Each call has a blocking virtual thread; all state is in
 * keys.
 *
 * <p>Must not know: the store, Raft, how the services that it calls are built.
 */
@NullMarked
package dev.keelson.api.etcd.recipe;

import org.jspecify.annotations.NullMarked;
