/**
 * HorizontalPodAutoscalers: scales workloads by the resource usage of their pods.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.autoscale.AutoscaleController}.
 * {@link dev.keelson.orchestrator.controller.autoscale.UsagePlan} computes the number of pods from their usage,
 * {@link dev.keelson.orchestrator.controller.autoscale.ValuePlan} from a value that they have in common, and
 * {@link dev.keelson.orchestrator.controller.autoscale.ScalingRate} limits the change. Everything runs on the
 * controller's workers. The only state is in {@link dev.keelson.orchestrator.controller.autoscale.Recommendations} and
 * {@link dev.keelson.orchestrator.controller.autoscale.ScaleTargets}.
 *
 * <p>Must not know: how the usage is measured.
 */
@NullMarked
package dev.keelson.orchestrator.controller.autoscale;

import org.jspecify.annotations.NullMarked;
