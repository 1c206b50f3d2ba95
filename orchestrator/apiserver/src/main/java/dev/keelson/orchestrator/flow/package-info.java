/**
 * API Priority and Fairness: classifies requests into flows, and decides when each may execute.
 *
 * <p>{@link dev.keelson.orchestrator.flow.FlowSchemas} classifies; a watch updates it, and requests read an immutable
 * list. A request then passes the {@link dev.keelson.orchestrator.flow.Pacer} and the {@link
 * dev.keelson.orchestrator.flow.Dispatcher}. Each guards its state with one lock and never blocks: the caller waits
 * for the verdict of its {@link dev.keelson.orchestrator.flow.Ticket}.
 *
 * <p>Must not know: HTTP, storage, what a request does.
 */
@NullMarked
package dev.keelson.orchestrator.flow;

import org.jspecify.annotations.NullMarked;
