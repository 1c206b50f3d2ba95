package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.JSONSchemaPropsField;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.ValidationRuleField;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.apiextensions.v1.ValidationRule;
import dev.keelson.orchestrator.value.InvalidValue;
import java.util.Set;

/** Checks the fields of a rule (ValidationRule) before it is compiled. */
final class RuleFieldCheck {
  private static final Set<String> REASONS =
      Set.of("FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired");

  private RuleFieldCheck() {}

  static void check(ValidationRuleField rule) {
    var expression = rule.rule().text().strip();
    var message = rule.message();
    if (expression.isEmpty()) {
      rule.rule().required("rule is not specified");
    } else if (isOnlySpace(message)) {
      message.invalid(subject(rule, "message") + "must be non-empty if specified");
    } else if (hasBreaks(message.text().strip())) {
      message.invalid(subject(rule, "message") + "must not contain line breaks");
    } else if (hasBreaks(expression) && message.blank()) {
      message.required("message must be specified if rule contains line breaks");
    }
    if (isOnlySpace(rule.messageExpression())) {
      rule.messageExpression().required("messageExpression must be non-empty if specified");
    }
    if (rule.reason().present() && !REASONS.contains(rule.reason().text())) {
      rule.reason().unsupported(REASONS);
    }
    checkFieldPath(rule.fieldPath());
  }

  private static void checkFieldPath(FieldValue path) {
    var subject = subject(path, "fieldPath");
    if (isOnlySpace(path)) {
      path.invalid(subject + "must be non-empty if specified");
    }
    if (hasBreaks(path.text())) {
      path.invalid(subject + "must not contain line breaks");
    }
  }

  static void checkTarget(ValidationRuleField rule, JSONSchemaPropsField schema) {
    var path = rule.fieldPath();
    try {
      var _ = FieldPaths.resolve(path.text(), schema.view(), true);
    } catch (InvalidValue _) {
      path.invalid(subject(path, "fieldPath") + "must be a valid path");
    }
  }

  private static String subject(FieldValue value, String field) {
    return value.release().atLeast(Release.V1_34) ? "" : field + " ";
  }

  private static boolean isOnlySpace(FieldValue text) {
    return !text.blank() && text.text().isBlank();
  }

  private static boolean hasBreaks(String text) {
    return text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0;
  }

  /** Kubernetes shows the whole rule: as JSON since 1.34, and before that as Go prints it. */
  static FieldError invalid(String path, ValidationRule rule, String detail, Release release) {
    if (release.atLeast(Release.V1_34)) {
      return FieldError.invalid(path, rule.json(), detail);
    }
    var printed = "Rule:" + quoted(rule.rule()) + ", Message:" + quoted(rule.message())
        + ", MessageExpression:" + quoted(rule.messageExpression())
        + ", Reason:(*apiextensions.FieldValueErrorReason)(" + (rule.hasReason() ? rule.reasonText() : "nil")
        + "), FieldPath:" + quoted(rule.fieldPath())
        + ", OptionalOldSelf:(*bool)(" + rule.optionalOldSelf().map(Object::toString).orElse("nil") + ")";
    return new FieldError(path, "FieldValueInvalid",
        "Invalid value: apiextensions.ValidationRule{" + printed + "}: " + detail);
  }

  private static String quoted(String text) {
    return TextNode.valueOf(text).toString();
  }
}
