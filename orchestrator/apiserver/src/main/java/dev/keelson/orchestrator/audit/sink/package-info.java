/**
 * Where audit events go: a bounded queue in front of a log file or a webhook.
 *
 * <p>Start at {@link dev.keelson.orchestrator.audit.sink.Sink}. Requests add to its queue; one worker for each sink
 * owns the backend.
 *
 * <p>Must not know: requests, the policy.
 */
@NullMarked
package dev.keelson.orchestrator.audit.sink;

import org.jspecify.annotations.NullMarked;
