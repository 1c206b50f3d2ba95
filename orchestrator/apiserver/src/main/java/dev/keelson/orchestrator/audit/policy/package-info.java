/**
 * The audit policy: which requests are recorded, at which level and at which stages.
 *
 * <p>Start at {@link dev.keelson.orchestrator.audit.policy.AuditPolicy}. Everything is immutable.
 *
 * <p>Must not know: the format of events, where they go.
 */
@NullMarked
package dev.keelson.orchestrator.audit.policy;

import org.jspecify.annotations.NullMarked;
