package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.client.discovery.ScaleClient;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.autoscale.MetricReader.Reading;
import dev.keelson.orchestrator.controller.autoscale.MetricReader.Unreadable;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.autoscaling.v2.CrossVersionObjectReference;
import dev.keelson.orchestrator.types.autoscaling.v2.ExternalMetricSource;
import dev.keelson.orchestrator.types.autoscaling.v2.MetricStatus;
import dev.keelson.orchestrator.types.autoscaling.v2.MetricTarget;
import dev.keelson.orchestrator.types.autoscaling.v2.MetricValueStatus;
import dev.keelson.orchestrator.types.autoscaling.v2.ObjectMetricSource;
import dev.keelson.orchestrator.types.autoscaling.v2.PodsMetricSource;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import dev.keelson.orchestrator.value.Quantity;
import java.time.InstantSource;
import java.util.Optional;

/** Reads Pods, Object and External metrics (kubernetes' computeStatusForPodsMetric and its siblings). */
final class CustomMetricReader {
  private final CustomMetricsClient servers;
  private final ScaleClient kinds;
  private final Lister<Pod> pods;
  private final InstantSource clock;

  CustomMetricReader(CustomMetricsClient servers, ScaleClient kinds, Lister<Pod> pods, InstantSource clock) {
    this.servers = servers;
    this.kinds = kinds;
    this.pods = pods;
    this.clock = clock;
  }

  Reading ofPods(PodsMetricSource source, ScaleTarget scale, Tolerance tolerance) {
    var metric = source.metric();
    try {
      var measured = servers.ofPods(scale.key().namespace(), scale.selector(), metric);
      var proposal = new UsagePlan("", "", new Target.Average(milli(source.target().averageValue())), tolerance)
          .propose(scale.specReplicas(), scale.pods(pods), measured, clock.instant());
      var status = MetricStatus.empty().setType("Pods");
      status.editPods().setMetric(metric.copy())
          .editCurrent().setAverageValue(MetricReader.quantity(proposal.averageMilli()));
      return new Reading(proposal.replicas(), "pods metric " + metric.name(), status);
    } catch (UsagePlan.MetricUnavailable unknown) {
      var message = "unable to get metric " + metric.name() + ": " + unknown.getMessage();
      throw new Unreadable("FailedGetPodsMetric", message, "failed to get pods metric value: " + message);
    }
  }

  Reading ofObject(ObjectMetricSource source, ScaleTarget scale, Tolerance tolerance) {
    var metric = source.metric();
    var object = source.describedObject();
    try {
      long value = servers.ofObject(scale.key().namespace(), path(object), metric);
      var proposal = propose(source.target(), value, scale, tolerance);
      var status = MetricStatus.empty().setType("Object");
      status.editObject().setMetric(metric.copy()).setCurrent(proposal.current()).setDescribedObject(object.copy());
      return new Reading(proposal.replicas(), object.kind() + " metric " + metric.name(), status);
    } catch (UsagePlan.MetricUnavailable unknown) {
      // Kubernetes mixes up the order of these words, and people search for them.
      var message = "unable to get metric %s: %s on %s %s/%s".formatted(metric.name(), object.kind(),
          scale.key().namespace(), object.name(), unknown.getMessage());
      throw new Unreadable("FailedGetObjectMetric", message,
          "failed to get object metric value: failed to get " + metric.name() + " object metric: " + message);
    }
  }

  Reading external(ExternalMetricSource source, ScaleTarget scale, Tolerance tolerance) {
    var metric = source.metric();
    var selector = SelectorText.of(metric.selector());
    try {
      long value = servers.external(scale.key().namespace(), metric);
      var proposal = propose(source.target(), value, scale, tolerance);
      var status = MetricStatus.empty().setType("External");
      status.editExternal().setMetric(metric.copy()).setCurrent(proposal.current());
      return new Reading(proposal.replicas(), "external metric " + metric.name() + "(" + selector + ")", status);
    } catch (UsagePlan.MetricUnavailable unknown) {
      var message = "unable to get external metric %s/%s/%s: %s".formatted(
          scale.key().namespace(), metric.name(), selector, unknown.getMessage());
      throw new Unreadable("FailedGetExternalMetric", message,
          "failed to get external metric value: failed to get " + metric.name() + " external metric: " + message);
    }
  }

  private record Proposal(int replicas, MetricValueStatus current) {}

  private Proposal propose(MetricTarget target, long value, ScaleTarget scale, Tolerance tolerance) {
    var current = MetricValueStatus.empty();
    if (target.hasAverageValue()) {
      var plan = new ValuePlan(value, milli(target.averageValue()), tolerance);
      return new Proposal(plan.replicasForPerPodTarget(scale.statusReplicas()),
          current.setAverageValue(MetricReader.quantity(plan.valuePerPod(scale.statusReplicas()))));
    }
    var plan = new ValuePlan(value, milli(target.value()), tolerance);
    return new Proposal(plan.replicas(scale.specReplicas(), readyPodCount(scale)),
        current.setValue(MetricReader.quantity(value)));
  }

  /** Counts the running and ready pods, which produce the measured value. */
  private int readyPodCount(ScaleTarget scale) {
    var selected = scale.pods(pods);
    if (selected.isEmpty() && scale.specReplicas() != 0) {
      throw new UsagePlan.MetricUnavailable(
          "unable to calculate ready pods: no pods returned by selector while calculating replica count");
    }
    return (int) selected.stream().filter(pod -> pod.status().phase() == PodPhase.RUNNING && Pods.isReady(pod)).count();
  }

  /** Returns the object's path segment. An autoscaler can read only its own namespace, whichever it names. */
  private String path(CrossVersionObjectReference object) {
    var apiVersion = object.hasApiVersion() ? object.apiVersion() : "v1";
    var kind = object.kind();
    if (kind.equals("Namespace") && !apiVersion.contains("/")) {
      return "";
    }
    try {
      return kinds.type(apiVersion, kind) + "/" + object.name();
    } catch (Refusal unknown) {
      throw new UsagePlan.MetricUnavailable("unable to fetch metrics from custom metrics API: " + unknown.text());
    }
  }

  /** Returns a target in thousandths. Validation accepts only positive targets. */
  private static long milli(Optional<Quantity> target) {
    return Math.max(1, target.map(Quantity::milliValue).orElse(1_000L));
  }
}
