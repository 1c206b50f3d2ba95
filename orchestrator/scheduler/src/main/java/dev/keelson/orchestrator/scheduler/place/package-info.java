/**
 * Chooses a node for a pod, as a function of a snapshot.
 *
 * <p>Start at {@link dev.keelson.orchestrator.scheduler.place.Scheduler#place}. The same pod, snapshot and
 * {@link dev.keelson.orchestrator.scheduler.place.RandomChoice} result in the same
 * {@link dev.keelson.orchestrator.scheduler.place.Placement}. It runs on the caller's thread, usually the worker
 * "scheduler".
 *
 * <p>Must not know: queues, clients, the clock, what is done with the decision.
 */
@NullMarked
package dev.keelson.orchestrator.scheduler.place;

import org.jspecify.annotations.NullMarked;
