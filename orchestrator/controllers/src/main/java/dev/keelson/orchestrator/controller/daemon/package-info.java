/**
 * DaemonSets: one pod on each suitable node.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.daemon.DaemonSetController}.
 * {@link dev.keelson.orchestrator.controller.daemon.Suitability} decides which nodes are suitable,
 * {@link dev.keelson.orchestrator.controller.daemon.DaemonPlan} which pods are missing or superfluous, and
 * {@link dev.keelson.orchestrator.controller.daemon.RolloutPlan} which outdated pods are replaced now. Everything runs
 * on the controller's workers. The API server has the state;
 * {@link dev.keelson.orchestrator.controller.daemon.FailedPodBackoff} counts recent failures for each node.
 *
 * <p>Must not know: the resources of nodes, which the scheduler checks.
 */
@NullMarked
package dev.keelson.orchestrator.controller.daemon;

import org.jspecify.annotations.NullMarked;
