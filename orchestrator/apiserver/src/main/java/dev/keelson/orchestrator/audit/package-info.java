/**
 * The interface through which the server's components report facts about a request to the audit log.
 *
 * <p>Start at {@link dev.keelson.orchestrator.audit.AuditContext}. Each request has its own context, bound to its
 * thread.
 *
 * <p>Must not know: the policy, the format of events, where they go.
 */
@NullMarked
package dev.keelson.orchestrator.audit;

import org.jspecify.annotations.NullMarked;
