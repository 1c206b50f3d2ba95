/**
 * Kubernetes events, which tell users what happened to an object and why.
 *
 * <p>Start at {@link dev.keelson.orchestrator.client.event.EventRecorder}.
 * {@link dev.keelson.orchestrator.client.event.EventWriter} writes them on its worker "events". When its queue is full,
 * further events are dropped, since nothing may depend on events.
 *
 * <p>Must not know: who records them.
 */
@NullMarked
package dev.keelson.orchestrator.client.event;

import org.jspecify.annotations.NullMarked;
