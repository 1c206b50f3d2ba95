/**
 * PodDisruptionBudgets: computes how many of the protected pods may be evicted now. Evictions reduce the number in the
 * status; this package computes it again.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.disruption.DisruptionController};
 * {@link dev.keelson.orchestrator.controller.disruption.BudgetPlan} computes the numbers. Everything runs on the
 * controllers' workers, without state.
 *
 * <p>Must not know: who evicts, and why.
 */
@NullMarked
package dev.keelson.orchestrator.controller.disruption;

import org.jspecify.annotations.NullMarked;
