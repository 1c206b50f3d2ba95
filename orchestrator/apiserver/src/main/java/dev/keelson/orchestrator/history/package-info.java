/**
 * Records the changes of objects in the store, and trims these records by age and by size.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.history.Recorder}. The store owns the state.
 *
 * <p>Must not know: HTTP, permissions, how values are encrypted.
 */
@NullMarked
package dev.keelson.orchestrator.history;

import org.jspecify.annotations.NullMarked;
