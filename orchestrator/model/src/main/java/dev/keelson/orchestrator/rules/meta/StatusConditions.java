package dev.keelson.orchestrator.rules.meta;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.meta.v1.ConditionField;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;

/** Checks a list of {@code metav1.Condition}. */
public final class StatusConditions {
  private static final int REASON_LENGTH_MAX = 1 << 10;
  private static final int MESSAGE_LENGTH_MAX = 32 << 10;
  private static final Pattern REASON = Pattern.compile("[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?");

  private StatusConditions() {}

  public static void check(ListField<ConditionField> conditions) {
    var types = new HashSet<String>();
    for (var condition : conditions) {
      if (!types.add(condition.type().text())) {
        condition.type().duplicate();
      }
      Values.qualifiedName(condition.type());
      Values.supported(condition.status(), List.of("False", "True", "Unknown"));
      if (condition.observedGeneration().number() < 0) {
        condition.observedGeneration().invalid("must be greater than or equal to zero");
      }
      Values.requiredText(condition.lastTransitionTime());
      reason(condition.reason());
      if (condition.message().text().length() > MESSAGE_LENGTH_MAX) {
        condition.message().tooLong(MESSAGE_LENGTH_MAX);
      }
    }
  }

  private static void reason(FieldValue reason) {
    Values.requiredText(reason);
    if (!reason.blank() && !REASON.matcher(reason.text()).matches()) {
      reason.invalid("a condition reason must start with alphabetic character, optionally followed by a string of"
          + " alphanumeric characters or '_,:', and must end with an alphanumeric character or '_' (e.g. 'my_name', "
          + " or 'MY_NAME',  or 'MyName',  or 'ReasonA,ReasonB',  or 'ReasonA:ReasonB', regex used for validation is '"
          + REASON + "')");
    }
    if (reason.text().length() > REASON_LENGTH_MAX) {
      reason.tooLong(REASON_LENGTH_MAX);
    }
  }
}
