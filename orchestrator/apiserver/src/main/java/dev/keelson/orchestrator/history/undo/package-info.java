/**
 * Computes the write that undoes changes of an object, or restores one of its versions.
 *
 * <p>Start at {@link dev.keelson.orchestrator.history.undo.StepPlanner}. It is stateless, and runs on the request's
 * thread.
 *
 * <p>Must not know: the store, permissions.
 */
@NullMarked
package dev.keelson.orchestrator.history.undo;

import org.jspecify.annotations.NullMarked;
