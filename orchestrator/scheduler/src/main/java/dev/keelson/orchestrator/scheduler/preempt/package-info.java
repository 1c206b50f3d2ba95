/**
 * Preemption: chooses pods of lower priority to evict when a pod fits on no node.
 *
 * <p>Start at {@link dev.keelson.orchestrator.scheduler.preempt.Preemption#plan}, a function of a snapshot, which does
 * not evict pods itself. The worker "scheduler" calls it.
 *
 * <p>Must not know: queues, clients, the clock.
 */
@NullMarked
package dev.keelson.orchestrator.scheduler.preempt;

import org.jspecify.annotations.NullMarked;
