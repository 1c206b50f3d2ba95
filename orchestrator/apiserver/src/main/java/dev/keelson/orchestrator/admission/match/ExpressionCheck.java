package dev.keelson.orchestrator.admission.match;

import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.CelEnvironment;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.admissionregistration.v1.MatchCondition;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingWebhook;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingWebhookConfiguration;
import dev.keelson.orchestrator.view.KeyedList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Validates expressions before they are stored. Webhooks and policies with an invalid expression have no effect. */
public final class ExpressionCheck {
  private static final String CONDITIONS = "matchConditions";

  private ExpressionCheck() {}

  /**
   * Validates the match conditions of webhooks.
   *
   * @param old absent when the configuration is new; if it has the same conditions, they are not validated again
   */
  public static List<FieldError> webhookErrors(ApiObject configuration, ApiObject old, Release release) {
    var errors = new ArrayList<FieldError>();
    var conditions = conditions(configuration);
    if (!conditions.equals(conditions(old))) {
      var language = environment(old, release);
      for (int i = 0; i < conditions.size(); i++) {
        var expressions = conditions.get(i).stream().map(MatchCondition::expression).toList();
        errors.addAll(errors("webhooks[" + i + "]." + CONDITIONS, expressions, "expression", "bool", language));
      }
    }
    return errors;
  }

  /** Returns the CEL environment for new expressions. Stored ones may keep using libraries of later releases. */
  public static CelEnvironment environment(ApiObject old, Release release) {
    var stored = new ArrayList<>(old.json().findValuesAsText("expression"));
    stored.addAll(old.json().findValuesAsText("messageExpression"));
    return AdmissionEnvironments.strict().forRelease(release).withStored(stored);
  }

  /** Also works for validating webhooks, which have the same field. */
  private static List<KeyedList<MatchCondition>> conditions(ApiObject configuration) {
    return MutatingWebhookConfiguration.of(configuration.json()).webhooks().stream()
        .map(MutatingWebhook::matchConditions).toList();
  }

  /**
   * Validates the expressions in one field of a list's items.
   *
   * @param path the list's field path
   * @param type the required result type
   */
  public static List<FieldError> errors(String path, List<String> list, String field, String type,
      CelEnvironment language) {
    var errors = new ArrayList<FieldError>();
    for (int i = 0; i < list.size(); i++) {
      error(path + "[" + i + "]." + field, list.get(i), type, language).ifPresent(errors::add);
    }
    return errors;
  }

  /** Validates one expression. Only a messageExpression may be blank. */
  public static Optional<FieldError> error(String path, String expression, String type, CelEnvironment language) {
    if (expression.isBlank()) {
      return path.endsWith(".expression") ? Optional.of(FieldError.required(
          path, path.contains(CONDITIONS) ? "" : "expression is not specified")) : Optional.empty();
    }
    try {
      var checked = language.typeCheck(expression);
      var result = type.contains("(") ? checked.fullType() : checked.type();
      return result.equals(type) ? Optional.empty()
          : Optional.of(FieldError.invalid(path, expression, "must evaluate to " + type + " but got " + result));
    } catch (BadExpression e) {
      return Optional.of(invalid(path, expression, e));
    }
  }

  public static FieldError invalid(String path, String expression, BadExpression e) {
    return FieldError.invalid(path, expression, "compilation failed: " + e.text());
  }
}
