/**
 * Jobs: runs pods until enough of them have succeeded.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.job.JobController} and
 * {@link dev.keelson.orchestrator.controller.job.StrayPodController}. A reconciliation observes
 * ({@link dev.keelson.orchestrator.controller.job.JobSnapshot}), counts
 * ({@link dev.keelson.orchestrator.controller.job.Tally}), decides
 * ({@link dev.keelson.orchestrator.controller.job.JobPlan}), acts, and writes the status
 * ({@link dev.keelson.orchestrator.controller.job.JobStatusWriter}). It runs on one of the controller's workers. The
 * API server has the state; {@link dev.keelson.orchestrator.controller.job.JobMemory} remembers writes until the cache
 * contains them.
 *
 * <p>Must not know: which node a pod runs on, why a pod failed beyond its status.
 */
@NullMarked
package dev.keelson.orchestrator.controller.job;

import org.jspecify.annotations.NullMarked;
