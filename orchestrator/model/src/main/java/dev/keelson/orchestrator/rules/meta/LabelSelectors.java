package dev.keelson.orchestrator.rules.meta;

import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.meta.v1.LabelSelectorField;
import dev.keelson.orchestrator.rules.fields.meta.v1.LabelSelectorRequirementField;
import dev.keelson.orchestrator.value.Labels;
import java.util.List;

/** Checks the syntax of a {@code metav1.LabelSelector}. */
public final class LabelSelectors {
  private LabelSelectors() {}

  /** Checks a selector, which may be absent. */
  public static void check(LabelSelectorField selector) {
    Values.labels(selector.matchLabels());
    selector.matchExpressions().forEach(LabelSelectors::requirement);
  }

  public static boolean isValid(LabelSelectorField selector) {
    return selector.passes(quiet -> check(LabelSelectorField.of(quiet)));
  }

  public static boolean isEmpty(LabelSelectorField selector) {
    return selector.matchLabels().blank() && selector.matchExpressions().blank();
  }

  private static void requirement(LabelSelectorRequirementField requirement) {
    var operator = requirement.operator();
    if (!List.of("In", "NotIn", "Exists", "DoesNotExist").contains(operator.text())) {
      operator.invalid("not a valid selector operator");
    }
    requirementWithAnyOperator(requirement);
  }

  public static void requirementWithAnyOperator(LabelSelectorRequirementField requirement) {
    valueCount(requirement);
    Values.qualifiedName(requirement.key());
    requirement.values().forEach(value -> value.invalid(Labels.valueErrors(value.text())));
  }

  /** Checks that a requirement has values exactly if its operator needs them. */
  public static void valueCount(LabelSelectorRequirementField requirement) {
    var values = requirement.values();
    switch (requirement.operator().text()) {
      case "In", "NotIn" -> {
        if (values.blank()) {
          values.required("must be specified when `operator` is 'In' or 'NotIn'");
        }
      }
      case "Exists", "DoesNotExist" -> {
        if (!values.blank()) {
          values.forbidden("may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
        }
      }
      default -> { }
    }
  }
}
