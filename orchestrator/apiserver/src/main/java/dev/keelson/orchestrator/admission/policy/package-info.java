/**
 * Policies that users write as expressions (ValidatingAdmissionPolicy and MutatingAdmissionPolicy).
 *
 * <p>Start at {@link dev.keelson.orchestrator.admission.policy.ValidatingPolicies} and {@code MutatingPolicies}.
 * Watches keep the compiled policies in concurrent maps, and request threads evaluate them.
 *
 * <p>Must not know: HTTP, storage.
 */
@NullMarked
package dev.keelson.orchestrator.admission.policy;

import org.jspecify.annotations.NullMarked;
