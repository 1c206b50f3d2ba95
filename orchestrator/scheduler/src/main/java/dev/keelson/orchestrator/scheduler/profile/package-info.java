/**
 * The configuration of the scheduler: kube-scheduler's file format, and its defaults.
 *
 * <p>Start at {@link dev.keelson.orchestrator.scheduler.profile.SchedulerConfiguration}.
 * {@link dev.keelson.orchestrator.scheduler.profile.Plugin} lists all plugins. The configuration is read once, on the
 * thread that starts the scheduler, and never changes.
 *
 * <p>Must not know: snapshots, queues, clients.
 */
@NullMarked
package dev.keelson.orchestrator.scheduler.profile;

import org.jspecify.annotations.NullMarked;
