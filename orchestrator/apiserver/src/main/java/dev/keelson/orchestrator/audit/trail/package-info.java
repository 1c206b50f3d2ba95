/**
 * Turns requests into audit events.
 *
 * <p>Start at {@link dev.keelson.orchestrator.audit.trail.Auditor}. A trail belongs to the thread of its request; only
 * a timeout reaches it from another one.
 *
 * <p>Must not know: how requests are served.
 */
@NullMarked
package dev.keelson.orchestrator.audit.trail;

import org.jspecify.annotations.NullMarked;
