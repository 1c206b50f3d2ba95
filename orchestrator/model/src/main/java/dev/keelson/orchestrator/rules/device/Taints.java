package dev.keelson.orchestrator.rules.device;

import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.List;

/** The taints of devices, and the tolerations of requests. */
final class Taints {
  private static final List<String> EFFECTS = List.of("NoExecute", "NoSchedule", "None");

  private Taints() {}

  static void taint(FieldValue taint) {
    Values.qualifiedName(taint.at("key"));
    DeviceNames.labelValue(taint.at("value"));
    Values.oneOf(taint.at("effect"), EFFECTS);
  }

  static void toleration(FieldValue toleration) {
    if (!toleration.at("key").blank()) {
      Values.qualifiedName(toleration.at("key"));
    }
    var operator = toleration.at("operator");
    var value = toleration.at("value");
    Values.oneOf(operator, List.of("Equal", "Exists"));
    if (operator.is("Equal")) {
      DeviceNames.labelValue(value);
    } else if (operator.is("Exists") && !value.blank()) {
      value.invalid("must be empty for operator `Exists`");
    }
    Values.supportedIfPresent(toleration.at("effect"),
        toleration.enabled(Feature.DRA_DEVICE_TAINTS) ? EFFECTS : EFFECTS.subList(0, 2));
  }
}
