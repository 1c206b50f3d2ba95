/**
 * Answers queries about the history of objects, with the permissions of the user who asks.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.history.read.HistoryPages}. The store owns the state;
 * {@link dev.keelson.orchestrator.history.read.LastChanges} caches a part of it under a lock.
 *
 * <p>Must not know: how changes are recorded or encrypted.
 */
@NullMarked
package dev.keelson.orchestrator.history.read;

import org.jspecify.annotations.NullMarked;
