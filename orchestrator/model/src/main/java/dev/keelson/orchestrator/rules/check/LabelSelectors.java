package dev.keelson.orchestrator.rules.check;

import dev.keelson.orchestrator.value.Labels;
import java.util.List;

/** Checks the syntax of a {@code metav1.LabelSelector}. */
public final class LabelSelectors {
  private LabelSelectors() {}

  /** Absent is fine. */
  public static void check(FieldValue selector) {
    Values.labels(selector.at("matchLabels"));
    selector.at("matchExpressions").items().forEach(LabelSelectors::requirement);
  }

  /** Has to be there and to say something. */
  public static boolean isEmpty(FieldValue selector) {
    return selector.at("matchLabels").blank() && selector.at("matchExpressions").blank();
  }

  private static void requirement(FieldValue requirement) {
    var operator = requirement.at("operator");
    if (!List.of("In", "NotIn", "Exists", "DoesNotExist").contains(operator.text())) {
      operator.invalid("not a valid selector operator");
    }
    requirementWithAnyOperator(requirement);
  }

  public static void requirementWithAnyOperator(FieldValue requirement) {
    valueCount(requirement);
    Values.qualifiedName(requirement.at("key"));
    requirement.at("values").items().forEach(value -> value.invalid(Labels.value(value.text())));
  }

  /** Whether a requirement has values must fit its operator. */
  public static void valueCount(FieldValue requirement) {
    var values = requirement.at("values");
    switch (requirement.at("operator").text()) {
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
