/**
 * The framework for checks: their input, their findings, and how the findings of all checks are combined.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.diagnosis.finding.Check}. Facts belong to the thread of one
 * diagnosis. The runner caches, under a lock, which checks apply to each object.
 *
 * <p>Must not know: the checks, the history, HTTP.
 */
@NullMarked
package dev.keelson.orchestrator.operations.diagnosis.finding;

import org.jspecify.annotations.NullMarked;
