/**
 * Policies that users write as expressions (ValidatingAdmissionPolicy and MutatingAdmissionPolicy).
 *
 * <p>Enter at {@link dev.keelson.orchestrator.admission.policy.Policies} and {@code MutatingPolicies}. A watch
 * replaces them in concurrent maps; what one evaluation finds out belongs to the request's thread.
 *
 * <p>Must not know: HTTP, storage.
 */
@NullMarked
package dev.keelson.orchestrator.admission.policy;

import org.jspecify.annotations.NullMarked;
