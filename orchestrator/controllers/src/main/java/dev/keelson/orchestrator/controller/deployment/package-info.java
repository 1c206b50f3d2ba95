/**
 * Deployments: replaces pods when the template changes, by scaling up the ReplicaSet of the new template and scaling
 * down the others.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.deployment.DeploymentController}.
 * {@link dev.keelson.orchestrator.controller.deployment.RolloutPlan} computes the actions from a
 * {@link dev.keelson.orchestrator.controller.deployment.Rollout};
 * {@link dev.keelson.orchestrator.controller.deployment.RolloutStatus} and
 * {@link dev.keelson.orchestrator.controller.deployment.Progress} compute the status. Everything runs on the
 * controller's workers. The only state is which writes are not in the cache yet.
 *
 * <p>Must not know: how ReplicaSets get their pods.
 */
@NullMarked
package dev.keelson.orchestrator.controller.deployment;

import org.jspecify.annotations.NullMarked;
