/**
 * Storage in the etcd member of the same process, without messages and sockets.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.storage.local.LocalStore}. No state.
 *
 * <p>Must not know: the content of objects.
 */
@NullMarked
package dev.keelson.orchestrator.storage.local;

import org.jspecify.annotations.NullMarked;
