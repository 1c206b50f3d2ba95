/**
 * Records the changes of objects in the store, and trims these records by age and by size.
 *
 * <p>Start at {@link dev.keelson.orchestrator.history.Recorder}. It runs on the request threads; the workers
 * "history-trimmer" and "history-rewrite" do the background work. All state is in the store.
 *
 * <p>Must not know: HTTP, permissions, how values are encrypted.
 */
@NullMarked
package dev.keelson.orchestrator.history;

import org.jspecify.annotations.NullMarked;
