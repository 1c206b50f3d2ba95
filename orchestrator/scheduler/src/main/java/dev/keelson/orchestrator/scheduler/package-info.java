/**
 * The scheduler: finds a node for every pod that has none, as a client of the API.
 *
 * <pre>
 *  informers ─ inbox ─ observation ─ queue ─ place ─ assume ─ bind
 *                          │                   └─ preempt ─ evict, nominate
 *                          └─ snapshot
 * </pre>
 *
 * <p>Start at {@link dev.keelson.orchestrator.scheduler.LiveScheduler}. The worker "scheduler" owns cluster state and
 * queue; other threads pass changes to it through {@link dev.keelson.orchestrator.scheduler.Inbox}. API requests run on
 * virtual threads ({@link dev.keelson.orchestrator.scheduler.AsyncRequests}). Decisions are made by functions in the
 * packages below: {@code place}, {@code preempt}, {@code plugin}.
 *
 * <p>Must not know: how objects are stored, or which transport the client has.
 */
@NullMarked
package dev.keelson.orchestrator.scheduler;

import org.jspecify.annotations.NullMarked;
