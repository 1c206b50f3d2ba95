/**
 * The checks of pods, and of the workloads that create them.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.operations.diagnosis.workload.WorkloadChecks}. Pure functions.
 *
 * <p>Must not know: the store, the history, HTTP.
 */
@NullMarked
package dev.keelson.orchestrator.operations.diagnosis.workload;

import org.jspecify.annotations.NullMarked;
