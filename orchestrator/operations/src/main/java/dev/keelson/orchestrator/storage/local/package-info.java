/**
 * Storage in the etcd member of the same process, without messages and sockets.
 *
 * <p>Start at {@link dev.keelson.orchestrator.storage.local.LocalStore}, whose calls block the caller's thread.
 * {@link dev.keelson.orchestrator.storage.local.StoreFence} and
 * {@link dev.keelson.orchestrator.storage.local.StoreServers} each keep what a leader election needs from the store.
 *
 * <p>Must not know: the content of objects.
 */
@NullMarked
package dev.keelson.orchestrator.storage.local;

import org.jspecify.annotations.NullMarked;
