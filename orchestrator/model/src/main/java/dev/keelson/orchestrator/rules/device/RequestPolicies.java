package dev.keelson.orchestrator.rules.device;

import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.fields.resource.v1.CapacityRequestPolicyRangeField;
import dev.keelson.orchestrator.rules.fields.resource.v1.DeviceCapacityField;
import dev.keelson.orchestrator.value.Quantity;
import java.util.List;

/** Validates the amounts of a capacity that claims may request when they share a device. */
final class RequestPolicies {
  private static final int VALUES_MAX = 10;

  private RequestPolicies() {}

  static void check(DeviceCapacityField capacity, boolean shared) {
    var policy = capacity.requestPolicy();
    var values = policy.validValues();
    var range = policy.validRange();
    var defaultAmount = policy.defaultValue();
    if (policy.present() && !shared) {
      policy.forbidden("allowMultipleAllocations must be true");
    } else if (!values.blank() && range.present()) {
      policy.forbidden("exactly one policy can be specified, cannot specify \"validValues\" and \"validRange\" at the"
          + " same time");
    } else if ((!values.blank() || range.present()) && !defaultAmount.present()) {
      defaultAmount.required("required when " + (range.present() ? "validRange" : "validValues") + " is defined");
    } else if (range.present()) {
      range(range, range.pseudoField("default").with(defaultAmount.node()), capacity.value());
    } else if (!values.blank()) {
      values(values, defaultAmount, capacity.value());
    }
  }

  private static void values(ListField<FieldValue> values, FieldValue defaultAmount, FieldValue total) {
    for (int i = 1; i < values.size(); i++) {
      if (Amounts.compare(values.at(i - 1), values.at(i)) > 0) {
        values.at(i).invalid("values must be sorted in ascending order");
      }
    }
    Lists.distinct(values, VALUES_MAX, value -> atMost(value, total, "option is larger than capacity value"));
    if (values.stream().noneMatch(value -> Amounts.compare(value, defaultAmount) == 0)) {
      values.invalid(defaultAmount.text(), "default value is not valid according to the requestPolicy");
    }
  }

  private static void range(CapacityRequestPolicyRangeField range, FieldValue defaultAmount, FieldValue total) {
    var min = range.min();
    var max = range.max();
    if (!min.present()) {
      min.required("required when validRange is defined");
      return;
    }
    atMost(min, total, "min is larger than capacity value");
    if (Amounts.compare(defaultAmount, min) < 0) {
      defaultAmount.invalid("default is less than min: " + min.text());
    }
    atMost(max.with(min.node()), max, "min is larger than max");
    atMost(max, total, "max is larger than capacity value");
    atMost(defaultAmount, max, "default is more than max");
    Amounts.of(min).filter(_ -> range.step().present())
        .ifPresent(first -> steps(range.step(), first, List.of(defaultAmount, max), total));
  }

  private static void steps(FieldValue step, Quantity min, List<FieldValue> multiples, FieldValue total) {
    var size = Amounts.of(step).filter(amount -> amount.amount().signum() > 0);
    if (size.isEmpty()) {
      Amounts.positive(step);
      return;
    }
    var second = min.plus(size.get());
    if (second.compareTo(Amounts.of(total).orElse(Quantity.ZERO)) > 0) {
      step.invalid("one step " + second.text() + " is larger than capacity value: " + total.text());
    }
    multiples.stream().flatMap(value -> Amounts.of(value).stream())
        .filter(value -> value.minus(min).amount().remainder(size.get().amount()).signum() != 0)
        .forEach(value -> step.invalid(value.text(),
            "value is not a multiple of a given step (" + step.text() + ") from (" + min.text() + ")"));
  }

  private static void atMost(FieldValue value, FieldValue limit, String problem) {
    if (Amounts.compare(value, limit) > 0) {
      value.invalid(problem + ": " + limit.text());
    }
  }
}
