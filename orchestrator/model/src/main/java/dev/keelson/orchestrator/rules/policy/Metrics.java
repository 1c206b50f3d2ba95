package dev.keelson.orchestrator.rules.policy;

import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.value.Names;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Validates the metrics of a horizontal pod autoscaler. */
final class Metrics {
  /** The field that describes a metric of each type. */
  private static final Map<String, String> SOURCES = Map.of("ContainerResource", "containerResource", "External",
      "external", "Object", "object", "Pods", "pods", "Resource", "resource");
  private static final List<String> ORDER = List.of("object", "external", "pods", "resource", "containerResource");

  private Metrics() {}

  /** @param needsGroup only ReplicationControllers can be scaled in the core group */
  static void reference(FieldValue target, boolean needsGroup) {
    Stream.of("kind", "name").map(target::at).forEach(name -> pathSegment(name, ""));
    var version = target.at("apiVersion");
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
      name.invalid(Names.pathSegment(name.text()));
    }
  }

  /** Of several sources, only the first is checked. */
  static void check(FieldValue metric) {
    var type = metric.at("type");
    if (type.blank()) {
      type.required("must specify a metric source type");
    }
    Values.supported(type, SOURCES.keySet());
    var expected = SOURCES.getOrDefault(type.text(), "");
    var present = ORDER.stream().filter(field -> metric.at(field).present())
        .filter(field -> metric.exact() || field.equals(expected)).toList();
    present.stream().findFirst().ifPresent(field -> source(field, metric.at(field)));
    if (!expected.isEmpty() && !metric.at(expected).present()) {
      metric.at(expected).required("must populate information for the given metric source");
    }
    if (present.size() > 1) {
      present.stream().filter(field -> !field.equals(expected))
          .forEach(field -> metric.at(field).forbidden("must populate the given metric source only"));
    }
  }

  private static void source(String field, FieldValue source) {
    boolean ofResource = field.equals("resource") || field.equals("containerResource");
    if (!ofResource) {
      pathSegment(source.at("metric", "name"), "must specify a metric name");
    } else if (source.at("name").blank()) {
      source.at("name").required("must specify a resource name");
    }
    target(source.at("target"));
    if (source.exact()) {
      switch (field) {
        case "object" -> object(source);
        case "external" -> external(source.at("target"));
        case "pods" -> {
          if (!source.at("target", "averageValue").present()) {
            source.at("target", "averageValue").required("must specify a positive target averageValue");
          }
        }
        default -> resource(source, field.equals("containerResource"));
      }
    }
  }

  private static void object(FieldValue source) {
    reference(source.at("describedObject"), false);
    if (!source.at("target", "value").present() && !source.at("target", "averageValue").present()) {
      source.at("target", "averageValue").required("must set either a target value or averageValue");
    }
  }

  private static void external(FieldValue target) {
    if (!target.at("value").present() && !target.at("averageValue").present()) {
      target.at("averageValue").required("must set either a target value for metric or a per-pod target");
    } else if (target.at("value").present() && target.at("averageValue").present()) {
      target.at("value").forbidden("may not set both a target value for metric and a per-pod target");
    }
  }

  private static void resource(FieldValue source, boolean ofContainer) {
    var share = source.at("target", "averageUtilization");
    var amount = source.at("target", "averageValue");
    if (!share.present() && !amount.present()) {
      share.required("must set either a target raw value or a target utilization");
    } else if (share.present() && amount.present()) {
      amount.forbidden("may not set both a target raw value and a target utilization");
    }
    if (ofContainer && !source.at("name").blank()) {
      Amounts.containerResource(source.at("name").text(), source.at("name"));
    }
    if (ofContainer && source.at("container").blank()) {
      source.at("container").required("must specify a container");
    } else if (ofContainer) {
      Values.label(source.at("container"));
    }
  }

  private static void target(FieldValue target) {
    var type = target.at("type");
    if (type.blank()) {
      type.required("must specify a metric target type");
    }
    if (!List.of("AverageValue", "Utilization", "Value").contains(type.text())) {
      type.invalid("must be either Utilization, Value, or AverageValue");
    }
    for (var field : List.of("value", "averageValue")) {
      var amount = target.at(field);
      if (Amounts.of(amount).map(quantity -> quantity.amount().signum() <= 0).orElse(false)) {
        amount.invalid("must be positive");
      }
    }
    var part = target.at("averageUtilization");
    if (part.present() && part.number() < 1) {
      part.invalid("must be greater than 0");
    }
  }
}
