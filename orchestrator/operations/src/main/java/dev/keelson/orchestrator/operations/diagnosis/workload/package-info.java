/**
 * The checks of pods, and of the workloads that create them.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.diagnosis.workload.WorkloadChecks}. The checks are pure
 * functions, and run on diagnosis and request threads.
 *
 * <p>Must not know: the store, the history, HTTP.
 */
@NullMarked
package dev.keelson.orchestrator.operations.diagnosis.workload;

import org.jspecify.annotations.NullMarked;
