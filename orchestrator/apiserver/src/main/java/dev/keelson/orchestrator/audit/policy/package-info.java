/**
 * The audit policy: which requests are recorded, at which level and at which stages.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.audit.policy.AuditPolicy}. Immutable.
 *
 * <p>Must not know: the format of events, where they go.
 */
@NullMarked
package dev.keelson.orchestrator.audit.policy;

import org.jspecify.annotations.NullMarked;
