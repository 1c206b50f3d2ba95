/**
 * The queue of pods that wait for a node.
 *
 * <p>Start at {@link dev.keelson.orchestrator.scheduler.queue.SchedulingQueue}. Only the worker "scheduler" uses it.
 * Each pod without a node is in it once, which limits its size.
 *
 * <p>Must not know: nodes, clients, the clock: the time is a parameter of every call.
 */
@NullMarked
package dev.keelson.orchestrator.scheduler.queue;

import org.jspecify.annotations.NullMarked;
