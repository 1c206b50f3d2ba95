package dev.keelson.orchestrator.controller.autoscale;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.discovery.ScaledKinds;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.autoscale.Metrics.Reading;
import dev.keelson.orchestrator.controller.autoscale.Metrics.Unreadable;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.pod.PodPhase;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.value.Quantity;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.Locale;

/**
 * Metrics other than the use of a resource: of each pod, of another object, and of systems outside of the cluster
 * (kubernetes' computeStatusForPodsMetric and those beside it).
 */
final class OtherMetrics {
  private final MetricServers servers;
  private final ScaledKinds kinds;
  private final Indexer pods;
  private final InstantSource clock;

  OtherMetrics(MetricServers servers, ScaledKinds kinds, Indexer pods, InstantSource clock) {
    this.servers = servers;
    this.kinds = kinds;
    this.pods = pods;
    this.clock = clock;
  }

  Reading ofPods(JsonNode source, Scale scale, Tolerance tolerance) {
    var metric = new Metric("Pods", source);
    try {
      var measured = servers.ofPods(scale.key().namespace(), scale.selector(), metric.name(), metric.selector());
      var proposal = new UsagePlan("", "", new Target.Average(metric.target("averageValue")), tolerance)
          .propose(scale.wanted(), scale.pods(pods), measured, clock.instant());
      return new Reading(proposal.replicas(), "pods metric " + metric.name(),
          metric.status("averageValue", proposal.averageMilli()));
    } catch (UsagePlan.Unknown unknown) {
      var message = "unable to get metric " + metric.name() + ": " + unknown.getMessage();
      throw new Unreadable("FailedGetPodsMetric", message, "failed to get pods metric value: " + message);
    }
  }

  Reading ofObject(JsonNode source, Scale scale, Tolerance tolerance) {
    var metric = new Metric("Object", source);
    var object = source.path("describedObject");
    try {
      long value = servers.ofObject(scale.key().namespace(), path(object), metric.name(), metric.selector());
      var reading = reading(metric, value, scale, tolerance,
          object.path("kind").asText() + " metric " + metric.name());
      ((ObjectNode) reading.status().path("object")).set("describedObject", object.deepCopy());
      return reading;
    } catch (UsagePlan.Unknown unknown) {
      // Kubernetes mixes up the order of these words, and people search for them.
      var message = "unable to get metric %s: %s on %s %s/%s".formatted(metric.name(), object.path("kind").asText(),
          scale.key().namespace(), object.path("name").asText(), unknown.getMessage());
      throw new Unreadable("FailedGetObjectMetric", message,
          "failed to get object metric value: failed to get " + metric.name() + " object metric: " + message);
    }
  }

  Reading external(JsonNode source, Scale scale, Tolerance tolerance) {
    var metric = new Metric("External", source);
    var selector = SelectorText.of(metric.selector());
    try {
      long value = servers.external(scale.key().namespace(), metric.name(), metric.selector());
      return reading(metric, value, scale, tolerance, "external metric " + metric.name() + "(" + selector + ")");
    } catch (UsagePlan.Unknown unknown) {
      var message = "unable to get external metric %s/%s/%s: %s".formatted(
          scale.key().namespace(), metric.name(), selector, unknown.getMessage());
      throw new Unreadable("FailedGetExternalMetric", message,
          "failed to get external metric value: failed to get " + metric.name() + " external metric: " + message);
    }
  }

  private Reading reading(Metric metric, long value, Scale scale, Tolerance tolerance, String name) {
    if (metric.has("averageValue")) {
      var plan = new ValuePlan(value, metric.target("averageValue"), tolerance);
      return new Reading(plan.replicasForEach(scale.current()), name,
          metric.status("averageValue", plan.each(scale.current())));
    }
    var plan = new ValuePlan(value, metric.target("value"), tolerance);
    return new Reading(plan.replicas(scale.wanted(), ready(scale)), name, metric.status("value", value));
  }

  /** Those that bring about what is measured. */
  private int ready(Scale scale) {
    var selected = scale.pods(pods);
    if (selected.isEmpty() && scale.wanted() != 0) {
      throw new UsagePlan.Unknown(
          "unable to calculate ready pods: no pods returned by selector while calculating replica count");
    }
    return (int) selected.stream().filter(pod -> PodPhase.of(pod).equals("Running") && Pods.isReady(pod)).count();
  }

  /** Whatever name is given, an autoscaler reads only its own namespace. */
  private String path(JsonNode object) {
    var apiVersion = object.path("apiVersion").asText("v1");
    var kind = object.path("kind").asText();
    if (kind.equals("Namespace") && !apiVersion.contains("/")) {
      return "";
    }
    try {
      return kinds.type(apiVersion, kind) + "/" + object.path("name").asText();
    } catch (Refusal unknown) {
      throw new UsagePlan.Unknown("unable to fetch metrics from custom metrics API: " + unknown.text());
    }
  }

  /**
   * A row of {@code spec.metrics}.
   *
   * @param type {@code Pods}, {@code Object}, {@code External}
   */
  private record Metric(String type, JsonNode source) {
    String name() {
      return source.path("metric").path("name").asText();
    }

    JsonNode selector() {
      return source.path("metric").path("selector");
    }

    boolean has(String target) {
      return source.path("target").path(target).isTextual();
    }

    /** In thousandths; validation refuses what is not above zero. */
    long target(String name) {
      return Math.max(1, Quantity.parse(source.path("target").path(name).asText("1")).milliValue());
    }

    /** The row of {@code status.currentMetrics}. */
    ObjectNode status(String target, long milli) {
      var status = JsonNodeFactory.instance.objectNode().put("type", type);
      var row = status.putObject(type.toLowerCase(Locale.ROOT));
      row.set("metric", source.path("metric").deepCopy());
      row.putObject("current")
          .put(target, new Quantity(BigDecimal.valueOf(milli, 3), Quantity.Form.DECIMAL).text());
      return status;
    }
  }
}
