/**
 * What the parts of the server tell the audit log about the request that they serve.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.audit.AuditContext}. A context belongs to one request.
 *
 * <p>Must not know: the policy, the format of events, where they go.
 */
@NullMarked
package dev.keelson.orchestrator.audit;

import org.jspecify.annotations.NullMarked;
