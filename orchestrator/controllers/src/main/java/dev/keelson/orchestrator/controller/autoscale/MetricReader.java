package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.client.discovery.ScaleClient;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.types.autoscaling.v2.ContainerResourceMetricStatus;
import dev.keelson.orchestrator.types.autoscaling.v2.MetricSpec;
import dev.keelson.orchestrator.types.autoscaling.v2.MetricStatus;
import dev.keelson.orchestrator.types.autoscaling.v2.MetricTarget;
import dev.keelson.orchestrator.types.autoscaling.v2.MetricValueStatus;
import dev.keelson.orchestrator.types.autoscaling.v2.ResourceMetricStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.value.Quantity;
import java.math.BigDecimal;
import java.time.InstantSource;

/** Reads the metrics in an autoscaler's {@code spec.metrics}, and proposes a replica count for each. */
final class MetricReader {
  private final ResourceMetrics resourceMetrics;
  private final Lister<Pod> pods;
  private final InstantSource clock;
  private final CustomMetricReader others;

  /**
   * The replica count that one metric proposes.
   *
   * @param name the description of the metric in messages
   * @param status the entry in {@code status.currentMetrics}
   */
  record Reading(int replicas, String name, MetricStatus status) {}

  /** A metric that cannot be read: the reason for the condition and the event, and the whole message. */
  static final class Unreadable extends RuntimeException {
    private final String reason;
    private final String fullMessage;

    Unreadable(String reason, String message, String fullMessage) {
      super(message, null, false, false);
      this.reason = reason;
      this.fullMessage = fullMessage;
    }

    String reason() {
      return reason;
    }

    /** Returns the message, which is never null. */
    String text() {
      return String.valueOf(getMessage());
    }

    /** The message for the FailedComputeMetricsReplicas event. */
    String fullMessage() {
      return fullMessage;
    }
  }

  MetricReader(ControllerContext context, ScaleClient kinds) {
    resourceMetrics = new ResourceMetrics(context.client());
    pods = context.informers().of(Pod.TYPE);
    clock = context.clock();
    others = new CustomMetricReader(new CustomMetricsClient(context.client()), kinds, pods, clock);
  }

  /** Reads one metric, and throws {@link Unreadable} if it is not available. */
  Reading read(MetricSpec metric, ScaleTarget scale, Tolerance tolerance) {
    return switch (metric.type()) {
      case "Resource" -> readResource(metric.resource().name(), "", target(metric.resource().target()), scale,
          tolerance);
      case "ContainerResource" -> {
        var source = metric.containerResource();
        yield readResource(source.name(), source.container(), target(source.target()), scale, tolerance);
      }
      case "Pods" -> others.ofPods(metric.pods(), scale, tolerance);
      case "Object" -> others.ofObject(metric.object(), scale, tolerance);
      default -> others.external(metric.external(), scale, tolerance);
    };
  }

  private Reading readResource(String resource, String container, Target target, ScaleTarget scale,
      Tolerance tolerance) {
    try {
      var usage = resourceMetrics.of(scale.key().namespace(), scale.selector(), resource, container);
      var proposal = new UsagePlan(resource, container, target, tolerance)
          .propose(scale.specReplicas(), scale.pods(pods), usage, clock.instant());
      return new Reading(proposal.replicas(), name(resource, container, target),
          status(resource, container, target, proposal));
    } catch (UsagePlan.MetricUnavailable unknown) {
      var kind = target instanceof Target.Utilization ? "utilization" : "resource metric value";
      var message = "failed to get " + resource + " " + kind + ": " + unknown.getMessage();
      var containers = container.isEmpty() ? "" : " container";
      throw new Unreadable(container.isEmpty() ? "FailedGetResourceMetric" : "FailedGetContainerResourceMetric",
          message, "failed to get %s%s resource metric value: %s".formatted(resource, containers, message));
    }
  }

  private static Target target(MetricTarget target) {
    return target.hasAverageValue()
        ? new Target.Average(target.averageValue().orElseThrow().milliValue())
        : new Target.Utilization(target.averageUtilization().orElse(0));
  }

  private static String name(String resource, String container, Target target) {
    var subject = container.isEmpty() ? resource + " resource" : resource + " container resource";
    return switch (target) {
      case Target.Utilization _ -> subject + " utilization (percentage of request)";
      case Target.Average _ -> subject;
    };
  }

  private static MetricStatus status(String resource, String container, Target target, UsagePlan.Proposal proposal) {
    var current = MetricValueStatus.empty();
    if (target instanceof Target.Utilization) {
      current.setAverageUtilization(proposal.percent());
    }
    current.setAverageValue(quantity(proposal.averageMilli()));
    return container.isEmpty()
        ? MetricStatus.empty().setType("Resource")
            .setResource(ResourceMetricStatus.empty().setName(resource).setCurrent(current))
        : MetricStatus.empty().setType("ContainerResource").setContainerResource(
            ContainerResourceMetricStatus.empty().setName(resource).setContainer(container).setCurrent(current));
  }

  static Quantity quantity(long milli) {
    return new Quantity(BigDecimal.valueOf(milli, 3), Quantity.Form.DECIMAL);
  }
}
