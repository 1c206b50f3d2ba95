/**
 * Validation of workloads: deployments, sets, jobs.
 *
 * <p>Start at {@link dev.keelson.orchestrator.rules.workload.WorkloadRules}. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: the content of a pod template, which is in {@link dev.keelson.orchestrator.rules.pod.PodSpecs}.
 */
@NullMarked
package dev.keelson.orchestrator.rules.workload;

import org.jspecify.annotations.NullMarked;
