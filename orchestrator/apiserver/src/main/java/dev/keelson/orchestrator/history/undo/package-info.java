/**
 * Works out the write that undoes changes of an object, or restores one of its versions.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.history.undo.StepPlanner}. No state.
 *
 * <p>Must not know: the store, permissions.
 */
@NullMarked
package dev.keelson.orchestrator.history.undo;

import org.jspecify.annotations.NullMarked;
