package dev.keelson.orchestrator.table;

import dev.keelson.orchestrator.types.autoscaling.v1.HorizontalPodAutoscalerSpec;
import dev.keelson.orchestrator.types.autoscaling.v1.HorizontalPodAutoscalerStatus;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import dev.keelson.orchestrator.types.autoscaling.v2.MetricSpec;
import dev.keelson.orchestrator.types.autoscaling.v2.MetricStatus;
import dev.keelson.orchestrator.types.autoscaling.v2.MetricTarget;
import dev.keelson.orchestrator.types.autoscaling.v2.MetricValueStatus;
import java.util.ArrayList;
import java.util.OptionalInt;

/** Formats the targets and current values of an autoscaler: {@code cpu: 12%/80%}. */
final class AutoscalerTargets {
  private static final int SHOWN_MAX = 2;

  private AutoscalerTargets() {}

  /** Also accepts an object of autoscaling/v1, which has only a target for the CPU. */
  static String of(HorizontalPodAutoscaler autoscaler) {
    var cpu = HorizontalPodAutoscalerSpec.of(autoscaler.spec().json()).targetCPUUtilizationPercentage();
    if (cpu.isPresent()) {
      var current = HorizontalPodAutoscalerStatus.of(autoscaler.status().json()).currentCPUUtilizationPercentage();
      return "cpu: " + percent(current) + "/" + percent(cpu);
    }
    var all = new ArrayList<String>();
    var metrics = autoscaler.spec().metrics();
    var statuses = autoscaler.status().currentMetrics();
    for (var i = 0; i < metrics.size(); i++) {
      all.add(metric(metrics.get(i), i < statuses.size() ? current(statuses.get(i)) : MetricValueStatus.ABSENT));
    }
    return Cells.joinTruncated(all, SHOWN_MAX, ", ");
  }

  private static String metric(MetricSpec metric, MetricValueStatus current) {
    return switch (metric.type()) {
      case "Resource" -> target(metric.resource().name(), metric.resource().target(), current);
      case "ContainerResource" ->
          target(metric.containerResource().name(), metric.containerResource().target(), current);
      case "Pods" -> target("", metric.pods().target(), current);
      case "Object" -> target("", metric.object().target(), current);
      case "External" -> target("", metric.external().target(), current);
      default -> "<auto>";
    };
  }

  private static MetricValueStatus current(MetricStatus status) {
    return switch (status.type()) {
      case "Resource" -> status.resource().current();
      case "ContainerResource" -> status.containerResource().current();
      case "Pods" -> status.pods().current();
      case "Object" -> status.object().current();
      case "External" -> status.external().current();
      default -> MetricValueStatus.ABSENT;
    };
  }

  private static String target(String resource, MetricTarget target, MetricValueStatus current) {
    var prefix = resource.isEmpty() ? "" : resource + ": ";
    if (target.hasAverageUtilization()) {
      return prefix + percent(current.averageUtilization()) + "/" + percent(target.averageUtilization());
    }
    if (target.hasAverageValue()) {
      return prefix + Cells.or(current.averageValueText(), Cells.UNKNOWN) + "/" + target.averageValueText()
          + (resource.isEmpty() ? " (avg)" : "");
    }
    return prefix
        + (target.hasValue() ? Cells.or(current.valueText(), Cells.UNKNOWN) + "/" + target.valueText() : "<auto>");
  }

  private static String percent(OptionalInt number) {
    return number.isPresent() ? number.getAsInt() + "%" : Cells.UNKNOWN;
  }
}
