/**
 * The cost of expressions in CEL's units: an upper bound before they run, and the actual cost. The numbers are those of
 * Kubernetes, so that both accept the same rules.
 *
 * <p>Start at {@link dev.keelson.orchestrator.cel.cost.Estimator} and {@link dev.keelson.orchestrator.cel.cost.Meter}.
 * Both run on the thread that checks or evaluates an expression.
 *
 * <p>Must not know: what expressions are used for.
 */
@NullMarked
package dev.keelson.orchestrator.cel.cost;

import org.jspecify.annotations.NullMarked;
