package dev.keelson.orchestrator.rules.access;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.LabelSelectors;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.value.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Validates admission policies and their bindings, apart from their expressions. */
final class AdmissionPolicies {
  private static final Set<String> ACTIONS = Set.of("Audit", "Deny", "Warn");
  private static final Set<String> REASONS = Set.of("Forbidden", "Invalid", "RequestEntityTooLarge");

  private AdmissionPolicies() {}

  static void policy(FieldValue policy) {
    var spec = policy.at("spec");
    Values.supportedIfPresent(spec.at("failurePolicy"), Set.of("Fail", "Ignore"));
    if (spec.at("paramKind").present()) {
      Values.requiredText(spec.at("paramKind", "apiVersion"));
      Values.requiredText(spec.at("paramKind", "kind"));
    }
    var match = spec.at("matchConstraints");
    if (!match.present()) {
      match.required("");
    } else if (match.at("resourceRules").blank()) {
      match.at("resourceRules").required("");
    }
    resources(match);
    Webhooks.conditionNames(spec.at("matchConditions"));
    if (policy.exact() && policy.at("kind").is("ValidatingAdmissionPolicy") && spec.at("validations").blank()
        && spec.at("auditAnnotations").blank()) {
      Stream.of("validations", "auditAnnotations")
          .forEach(list -> spec.at(list).required("validations or auditAnnotations must contain at least one item"));
    }
    spec.at("validations").items().forEach(validation -> Values.supportedIfPresent(validation.at("reason"), REASONS));
  }

  static void binding(FieldValue binding) {
    reference(binding.at("spec"));
    actions(binding.at("spec", "validationActions"));
  }

  /** What the bindings of both kinds of policies have. */
  static void reference(FieldValue spec) {
    var name = spec.at("policyName");
    if (name.blank()) {
      name.required("");
    } else {
      name.invalid(Names.subdomain(name.text()));
    }
    if (spec.at("paramRef").present()) {
      parameters(spec.at("paramRef"));
    }
    resources(spec.at("matchResources"));
  }

  private static void resources(FieldValue match) {
    Values.supportedIfPresent(match.at("matchPolicy"), Set.of("Equivalent", "Exact"));
    LabelSelectors.check(match.at("namespaceSelector"));
    LabelSelectors.check(match.at("objectSelector"));
    match.at("resourceRules").items().forEach(Webhooks::rule);
    match.at("excludeResourceRules").items().forEach(Webhooks::rule);
  }

  private static void parameters(FieldValue reference) {
    var name = reference.at("name");
    var selector = reference.at("selector");
    if (name.blank() && !selector.present()) {
      reference.required("one of name or selector must be specified");
    } else if (!name.blank() && selector.present()) {
      List.of(name, selector).forEach(each -> each.forbidden("name and selector are mutually exclusive"));
    }
    if (name.exact() && !name.blank()) {
      name.invalid(Names.pathSegment(name.text()));
    }
    LabelSelectors.check(selector);
    var action = reference.at("parameterNotFoundAction");
    if (action.blank()) {
      action.required("");
    } else {
      Values.supported(action, List.of("Deny", "Allow"));
    }
  }

  private static void actions(FieldValue actions) {
    var seen = new HashSet<String>();
    for (var action : actions.items()) {
      Values.supported(action, ACTIONS);
      if (!seen.add(action.text())) {
        action.duplicate();
      }
    }
    if (seen.isEmpty()) {
      actions.required("at least one validation action is required");
    } else if (seen.contains("Deny") && seen.contains("Warn")) {
      actions.invalid("must not contain both Deny and Warn (repeating the same validation failure information in the"
          + " API response and headers serves no purpose)");
    }
  }
}
