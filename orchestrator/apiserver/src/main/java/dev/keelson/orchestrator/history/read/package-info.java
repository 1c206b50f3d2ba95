/**
 * Answers queries about the history of objects, with the permissions of the requesting user.
 *
 * <p>Start at {@link dev.keelson.orchestrator.history.read.HistoryHandlers}. Everything runs on the request's thread.
 * All state is in the store; {@link dev.keelson.orchestrator.history.read.LastChanges} caches a part of it under a
 * lock.
 *
 * <p>Must not know: how changes are recorded or encrypted.
 */
@NullMarked
package dev.keelson.orchestrator.history.read;

import org.jspecify.annotations.NullMarked;
