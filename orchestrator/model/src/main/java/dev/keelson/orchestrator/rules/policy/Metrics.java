package dev.keelson.orchestrator.rules.policy;

import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.Check;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.autoscaling.v2.ContainerResourceMetricSourceField;
import dev.keelson.orchestrator.rules.fields.autoscaling.v2.CrossVersionObjectReferenceField;
import dev.keelson.orchestrator.rules.fields.autoscaling.v2.ExternalMetricSourceField;
import dev.keelson.orchestrator.rules.fields.autoscaling.v2.MetricIdentifierField;
import dev.keelson.orchestrator.rules.fields.autoscaling.v2.MetricSpecField;
import dev.keelson.orchestrator.rules.fields.autoscaling.v2.MetricTargetField;
import dev.keelson.orchestrator.rules.fields.autoscaling.v2.ObjectMetricSourceField;
import dev.keelson.orchestrator.rules.fields.autoscaling.v2.PodsMetricSourceField;
import dev.keelson.orchestrator.rules.fields.autoscaling.v2.ResourceMetricSourceField;
import dev.keelson.orchestrator.types.autoscaling.v2.MetricSpec;
import dev.keelson.orchestrator.value.Names;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Validates the metrics of a horizontal pod autoscaler. */
final class Metrics {
  /** The field that describes a metric of each type. */
  private static final Map<String, String> SOURCES = Map.of("ContainerResource", MetricSpec.CONTAINER_RESOURCE_FIELD,
      "External", MetricSpec.EXTERNAL_FIELD, "Object", MetricSpec.OBJECT_FIELD, "Pods", MetricSpec.PODS_FIELD,
      "Resource", MetricSpec.RESOURCE_FIELD);

  private Metrics() {}

  /** @param needsGroup whether the core group is refused; its only scalable kind is ReplicationController */
  static void reference(CrossVersionObjectReferenceField target, boolean needsGroup) {
    Stream.of(target.kind(), target.name()).forEach(name -> pathSegment(name, ""));
    var version = target.apiVersion();
    if (!target.release().atLeast(Release.V1_34)) {
      return;
    }
    if (version.text().indexOf('/') != version.text().lastIndexOf('/')) {
      version.invalid("unexpected GroupVersion string: " + version.text());
    } else if (needsGroup && version.text().indexOf('/') <= 0) {
      version.invalid("apiVersion must specify API group");
    }
  }

  private static void pathSegment(FieldValue name, String ifBlank) {
    if (name.blank()) {
      name.required(ifBlank);
    } else {
      name.invalid(Names.pathSegmentErrors(name.text()));
    }
  }

  /** Checks a metric. If it has several sources, only the first one's content is checked. */
  static void check(MetricSpecField metric) {
    var type = metric.type();
    if (type.blank()) {
      type.required("must specify a metric source type");
    }
    Values.supported(type, SOURCES.keySet());
    var expected = SOURCES.getOrDefault(type.text(), "");
    var present =
        Stream.of(metric.object(), metric.external(), metric.pods(), metric.resource(), metric.containerResource())
            .filter(FieldValue::present).filter(field -> !metric.legacyRules() || field.fieldName().equals(expected))
            .toList();
    present.stream().findFirst().ifPresent(Metrics::source);
    if (!expected.isEmpty() && !metric.at(expected).present()) {
      metric.at(expected).required("must populate information for the given metric source");
    }
    if (present.size() > 1) {
      present.stream().filter(field -> !field.fieldName().equals(expected))
          .forEach(field -> field.forbidden("must populate the given metric source only"));
    }
  }

  private static void source(FieldValue source) {
    switch (source) {
      case ObjectMetricSourceField object -> namedMetric(object.metric(), object.target(), _ -> object(object));
      case ExternalMetricSourceField external -> namedMetric(external.metric(), external.target(), Metrics::external);
      case PodsMetricSourceField pods -> namedMetric(pods.metric(), pods.target(), Metrics::pods);
      case ResourceMetricSourceField resource -> resource(resource.name(), resource.target());
      case ContainerResourceMetricSourceField container -> containerResource(container);
      default -> { }
    }
  }

  private static void namedMetric(
      MetricIdentifierField metric, MetricTargetField target, Check<MetricTargetField> nonLegacyCheck) {
    pathSegment(metric.name(), "must specify a metric name");
    target(target);
    if (!target.legacyRules()) {
      nonLegacyCheck.on(target);
    }
  }

  private static void pods(MetricTargetField target) {
    if (!target.averageValue().present()) {
      target.averageValue().required("must specify a positive target averageValue");
    }
  }

  private static void object(ObjectMetricSourceField source) {
    reference(source.describedObject(), false);
    if (!source.target().value().present() && !source.target().averageValue().present()) {
      source.target().averageValue().required("must set either a target value or averageValue");
    }
  }

  private static void external(MetricTargetField target) {
    if (!target.value().present() && !target.averageValue().present()) {
      target.averageValue().required("must set either a target value for metric or a per-pod target");
    } else if (target.value().present() && target.averageValue().present()) {
      target.value().forbidden("may not set both a target value for metric and a per-pod target");
    }
  }

  private static void resource(FieldValue name, MetricTargetField target) {
    if (name.blank()) {
      name.required("must specify a resource name");
    }
    target(target);
    var utilization = target.averageUtilization();
    var amount = target.averageValue();
    if (!target.legacyRules() && !utilization.present() && !amount.present()) {
      utilization.required("must set either a target raw value or a target utilization");
    } else if (!target.legacyRules() && utilization.present() && amount.present()) {
      amount.forbidden("may not set both a target raw value and a target utilization");
    }
  }

  private static void containerResource(ContainerResourceMetricSourceField source) {
    resource(source.name(), source.target());
    if (source.legacyRules()) {
      return;
    }
    if (!source.name().blank()) {
      Amounts.containerResource(source.name().text(), source.name());
    }
    if (source.container().blank()) {
      source.container().required("must specify a container");
    } else {
      Values.label(source.container());
    }
  }

  private static void target(MetricTargetField target) {
    var type = target.type();
    if (type.blank()) {
      type.required("must specify a metric target type");
    }
    if (!List.of("AverageValue", "Utilization", "Value").contains(type.text())) {
      type.invalid("must be either Utilization, Value, or AverageValue");
    }
    for (var amount : List.of(target.value(), target.averageValue())) {
      if (Amounts.of(amount).map(quantity -> quantity.amount().signum() <= 0).orElse(false)) {
        amount.invalid("must be positive");
      }
    }
    var part = target.averageUtilization();
    if (part.present() && part.number() < 1) {
      part.invalid("must be greater than 0");
    }
  }
}
