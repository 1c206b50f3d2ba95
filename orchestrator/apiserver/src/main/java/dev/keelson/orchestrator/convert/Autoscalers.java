package dev.keelson.orchestrator.convert;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.autoscaling.v1.HorizontalPodAutoscalerSpec;
import dev.keelson.orchestrator.types.autoscaling.v1.HorizontalPodAutoscalerStatus;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import dev.keelson.orchestrator.types.autoscaling.v2.MetricSpec;
import dev.keelson.orchestrator.types.autoscaling.v2.MetricStatus;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts HorizontalPodAutoscalers: autoscaling/v1 has only one metric, the CPU; the rest of v2 is in annotations
 * (autoscaling/v1 conversion.go).
 */
final class Autoscalers {
  private static final String V2 = "autoscaling/v2";
  private static final String PREFIX = "autoscaling.alpha.kubernetes.io/";
  private static final String METRICS = PREFIX + "metrics";
  private static final String BEHAVIOR = PREFIX + "behavior";
  private static final String CONDITIONS = PREFIX + "conditions";
  private static final String CURRENT_METRICS = PREFIX + "current-metrics";
  private static final ObjectMapper JSON = new ObjectMapper();

  private Autoscalers() {}

  static ObjectNode toV2(ObjectNode object) {
    var autoscaler = HorizontalPodAutoscaler.of(object);
    var spec = autoscaler.editSpec();
    var v1 = HorizontalPodAutoscalerSpec.of(spec.json());
    var metrics = new ArrayList<MetricSpec>();
    v1.targetCPUUtilizationPercentage().ifPresent(percent -> {
      var cpu = MetricSpec.empty().setType("Resource");
      cpu.editResource().setName("cpu").editTarget().setType("Utilization").setAverageUtilization(percent);
      metrics.add(cpu);
    });
    v1.removeTargetCPUUtilizationPercentage();
    fromAnnotation(autoscaler, METRICS).forEach(metric -> metrics.add(MetricSpec.of(metric)));
    if (!metrics.isEmpty()) {
      spec.setMetrics(metrics);
    }
    Fields.put(spec.tree(), "behavior", fromAnnotation(autoscaler, BEHAVIOR));
    if (autoscaler.hasStatus()) {
      statusToV2(autoscaler);
    }
    requireDecodable(autoscaler);
    return object;
  }

  /** Type-checks the values from annotations: one of a wrong type would keep clients from listing autoscalers. */
  private static void requireDecodable(HorizontalPodAutoscaler autoscaler) {
    var schema = Schema.load();
    var kind = HorizontalPodAutoscaler.TYPE.kind();
    var target = new Target(autoscaler.apiVersion(), kind, schema.type(V2, kind).orElseThrow());
    try {
      new Codec(schema).decode(autoscaler.tree(), target);
    } catch (Refusal refusal) {
      throw Refusals.badRequest("an annotation %s* lacks the form of %s: %s".formatted(PREFIX, V2, refusal.text()));
    }
  }

  private static void statusToV2(HorizontalPodAutoscaler autoscaler) {
    var status = autoscaler.status();
    var v1 = HorizontalPodAutoscalerStatus.of(status.json());
    var metrics = status.setCurrentMetrics(List.of()).currentMetrics();
    var current = v1.currentCPUUtilizationPercentage();
    v1.removeCurrentCPUUtilizationPercentage();
    // The annotation has the same utilization, and the amounts too.
    if (fromAnnotation(autoscaler, CURRENT_METRICS) instanceof ArrayNode all) {
      all.forEach(metric -> metrics.add(MetricStatus.of(MetricStatuses.toV2(metric))));
    } else if (current.isPresent()) {
      var cpu = MetricStatus.empty().setType("Resource");
      cpu.editResource().setName("cpu").editCurrent().setAverageUtilization(current.getAsInt());
      metrics.add(cpu);
    }
    // Normalize as decoding v2 does, so that a write without a change is recognized.
    if (metrics.isEmpty()) {
      status.setNull("currentMetrics");
    }
    if (status.currentReplicas() == 0) {
      status.removeCurrentReplicas();
    }
    Fields.put(status.tree(), "conditions", fromAnnotation(autoscaler, CONDITIONS));
  }

  static ObjectNode fromV2(ObjectNode object) {
    var autoscaler = HorizontalPodAutoscaler.of(object);
    var spec = autoscaler.editSpec();
    var v1 = HorizontalPodAutoscalerSpec.of(spec.json());
    var rest = object.arrayNode();
    for (var metric : spec.metrics()) {
      var utilization = metric.resource().target().averageUtilization();
      boolean first = !v1.hasTargetCPUUtilizationPercentage();
      if (first && isCpu(metric.type(), metric.resource().name()) && utilization.isPresent()) {
        v1.setTargetCPUUtilizationPercentage(utilization.getAsInt());
      } else {
        rest.add(metric.json());
      }
    }
    toAnnotation(autoscaler, METRICS, rest);
    toAnnotation(autoscaler, BEHAVIOR, spec.behavior().json());
    spec.removeMetrics().removeBehavior();
    if (autoscaler.hasStatus()) {
      statusFromV2(autoscaler);
    }
    return object;
  }

  private static void statusFromV2(HorizontalPodAutoscaler autoscaler) {
    var status = autoscaler.status();
    var v1 = HorizontalPodAutoscalerStatus.of(status.json()).setCurrentReplicas(status.currentReplicas());
    var all = JSON.createArrayNode();
    for (var metric : status.currentMetrics()) {
      if (isCpu(metric.type(), metric.resource().name())) {
        metric.resource().current().averageUtilization().ifPresent(v1::setCurrentCPUUtilizationPercentage);
      }
      all.add(MetricStatuses.fromV2(metric.json()));
    }
    toAnnotation(autoscaler, CURRENT_METRICS, all);
    toAnnotation(autoscaler, CONDITIONS, status.conditions().json());
    status.removeCurrentMetrics().removeConditions();
  }

  private static boolean isCpu(String type, String resource) {
    return type.equals("Resource") && resource.equals("cpu");
  }

  /** Removes and parses an annotation. Invalid JSON is dropped, as in Kubernetes. */
  private static JsonNode fromAnnotation(ApiObject object, String name) {
    var text = object.metadata().annotations().remove(name);
    if (text == null) {
      return MissingNode.getInstance();
    }
    if (object.metadata().annotations().isEmpty()) {
      object.metadata().removeAnnotations();
    }
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException _) {
      return MissingNode.getInstance();
    }
  }

  private static void toAnnotation(ApiObject object, String name, JsonNode value) {
    if (!value.isEmpty()) {
      object.editMetadata().editAnnotations().put(name, value.toString());
    }
  }
}
