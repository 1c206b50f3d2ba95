/**
 * Turns requests into audit events.
 *
 * <p>Start at {@link dev.keelson.orchestrator.audit.trail.Auditor}. The thread of a request owns its audit state;
 * another thread touches it only when the request times out.
 *
 * <p>Must not know: how requests are served.
 */
@NullMarked
package dev.keelson.orchestrator.audit.trail;

import org.jspecify.annotations.NullMarked;
