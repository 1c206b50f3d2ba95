/**
 * ControllerRevisions: the former templates of stateful sets and daemon sets, for rolling updates and rollbacks.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.history.RevisionKeeper};
 * {@link dev.keelson.orchestrator.controller.history.HistoryPlan} decides what to do. Both run on the workers of the
 * set's controller, and the API server has the state. The name of a revision is a hash of its content, so a second
 * creation conflicts with the first.
 *
 * <p>Must not know: pods, the kind of the set.
 */
@NullMarked
package dev.keelson.orchestrator.controller.history;

import org.jspecify.annotations.NullMarked;
