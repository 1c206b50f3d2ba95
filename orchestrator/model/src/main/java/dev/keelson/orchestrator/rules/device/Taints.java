package dev.keelson.orchestrator.rules.device;

import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.resource.v1.DeviceTaintField;
import dev.keelson.orchestrator.rules.fields.resource.v1.DeviceTolerationField;
import java.util.List;

/** Validates the taints of devices, and the tolerations of requests. */
final class Taints {
  private static final List<String> EFFECTS = List.of("NoExecute", "NoSchedule", "None");

  private Taints() {}

  static void taint(DeviceTaintField taint) {
    Values.qualifiedName(taint.key());
    DeviceNames.labelValue(taint.value());
    Values.oneOf(taint.effect(), EFFECTS);
  }

  static void toleration(DeviceTolerationField toleration) {
    if (!toleration.key().blank()) {
      Values.qualifiedName(toleration.key());
    }
    var operator = toleration.operator();
    var value = toleration.value();
    Values.oneOf(operator, List.of("Equal", "Exists"));
    if (operator.is("Equal")) {
      DeviceNames.labelValue(value);
    } else if (operator.is("Exists") && !value.blank()) {
      value.invalid("must be empty for operator `Exists`");
    }
    Values.supportedIfPresent(toleration.effect(),
        toleration.enabled(Feature.DRA_DEVICE_TAINTS) ? EFFECTS : EFFECTS.subList(0, 2));
  }
}
