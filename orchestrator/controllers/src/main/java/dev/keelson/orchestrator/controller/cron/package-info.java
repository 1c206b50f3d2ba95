/**
 * CronJobs: creates a job at each scheduled time.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.cron.CronJobController}.
 * {@link dev.keelson.orchestrator.controller.cron.Timetable} computes the scheduled times,
 * {@link dev.keelson.orchestrator.controller.cron.MissedRun} finds the one that is due, and
 * {@link dev.keelson.orchestrator.controller.cron.CronPlan} decides what to do. Everything runs on the controller's
 * workers, and the API server has the state. The name of a job contains its scheduled minute, so no run is started
 * twice.
 *
 * <p>Must not know: pods.
 */
@NullMarked
package dev.keelson.orchestrator.controller.cron;

import org.jspecify.annotations.NullMarked;
