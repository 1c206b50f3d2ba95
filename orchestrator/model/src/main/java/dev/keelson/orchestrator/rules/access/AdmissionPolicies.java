package dev.keelson.orchestrator.rules.access;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.AuditAnnotationField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.MatchResourcesField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.NamedRuleWithOperationsField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.ParamRefField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.RuleWithOperationsField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.ValidatingAdmissionPolicyBindingField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpecField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.ValidatingAdmissionPolicyField;
import dev.keelson.orchestrator.rules.meta.LabelSelectors;
import dev.keelson.orchestrator.value.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates admission policies and their bindings, apart from their expressions. */
final class AdmissionPolicies {
  private static final Set<String> ACTIONS = Set.of("Audit", "Deny", "Warn");
  private static final Set<String> REASONS = Set.of("Forbidden", "Invalid", "RequestEntityTooLarge");

  private static final Pattern IDENTIFIER = Pattern.compile("[_a-zA-Z]\\w*");

  private AdmissionPolicies() {}

  /** Also checks the fields that a mutating policy shares with a validating one. */
  static void policy(ValidatingAdmissionPolicyField policy) {
    var spec = policy.spec();
    Values.supportedIfPresent(spec.failurePolicy(), Set.of("Fail", "Ignore"));
    if (spec.paramKind().present()) {
      Values.requiredText(spec.paramKind().apiVersion());
      Values.requiredText(spec.paramKind().kind());
    }
    if (!policy.legacyRules()) {
      parameterKind(spec.paramKind().apiVersion(), spec.paramKind().kind());
      auditKeys(spec.auditAnnotations(), policy.metadata().name().text());
      spec.variables().stream().map(variable -> variable.name())
          .filter(name -> !name.blank() && !IDENTIFIER.matcher(name.text()).matches())
          .forEach(name -> name.invalid("must be a valid CEL identifier"));
      spec.variables().stream().map(variable -> variable.name()).filter(FieldValue::blank)
          .forEach(name -> name.required("name is not specified"));
    }
    var match = spec.matchConstraints();
    if (!match.present()) {
      match.required("");
    } else if (match.resourceRules().blank()) {
      match.resourceRules().required("");
    }
    resources(match);
    Webhooks.conditionNames(spec.matchConditions());
    if (!policy.legacyRules() && policy.kind().is("ValidatingAdmissionPolicy") && spec.validations().blank()
        && spec.auditAnnotations().blank()) {
      Stream.of(spec.validations(), spec.auditAnnotations())
          .forEach(list -> list.required("validations or auditAnnotations must contain at least one item"));
    }
    spec.validations().forEach(validation -> Values.supportedIfPresent(validation.reason(), REASONS));
  }

  private static void parameterKind(FieldValue apiVersion, FieldValue kind) {
    var parts = apiVersion.text().split("/", -1);
    var version = parts[parts.length - 1];
    if (parts.length > 2) {
      apiVersion.invalid("unexpected GroupVersion string: " + apiVersion.text());
    } else if (!apiVersion.blank() && !Names.dns1035LabelErrors(version).isEmpty()) {
      apiVersion.invalid(version, String.join(",", Names.dns1035LabelErrors(version)));
    }
    var problems = Names.dns1035LabelErrors(kind.text().toLowerCase(Locale.ROOT));
    if (!kind.blank() && !problems.isEmpty()) {
      kind.invalid("may have mixed case, but should otherwise match: " + String.join(",", problems));
    }
  }

  /** In an audit event, each key has the policy's name as its prefix. */
  private static void auditKeys(ListField<AuditAnnotationField> annotations, String policy) {
    var seen = new HashSet<String>();
    for (var annotation : annotations) {
      var key = annotation.key();
      if (policy.isEmpty()) {
        key.invalid("requires metadata.name be non-empty");
      } else {
        Values.qualifiedName(key.with(TextNode.valueOf(policy + "/" + key.text())));
      }
      if (!seen.add(key.text())) {
        key.duplicate();
      }
    }
  }

  static void binding(ValidatingAdmissionPolicyBindingField binding) {
    reference(binding.spec());
    actions(binding.spec().validationActions());
  }

  /** Checks the fields that the bindings of both kinds of policies share. */
  static void reference(ValidatingAdmissionPolicyBindingSpecField spec) {
    Values.required(spec.policyName(), Values::subdomain);
    if (spec.paramRef().present()) {
      parameters(spec.paramRef());
    }
    resources(spec.matchResources());
  }

  private static void resources(MatchResourcesField match) {
    Values.supportedIfPresent(match.matchPolicy(), Set.of("Equivalent", "Exact"));
    LabelSelectors.check(match.namespaceSelector());
    LabelSelectors.check(match.objectSelector());
    match.resourceRules().forEach(AdmissionPolicies::rule);
    match.excludeResourceRules().forEach(AdmissionPolicies::rule);
  }

  private static void rule(NamedRuleWithOperationsField rule) {
    Webhooks.rule(RuleWithOperationsField.of(rule));
    var seen = new HashSet<String>();
    for (var name : rule.legacyRules() ? List.<FieldValue>of() : rule.resourceNames().items()) {
      name.invalid(Names.pathSegmentErrors(name.text()));
      if (!seen.add(name.text())) {
        name.duplicate();
      }
    }
  }

  private static void parameters(ParamRefField reference) {
    var name = reference.name();
    var selector = reference.selector();
    if (name.blank() && !selector.present()) {
      reference.required("one of name or selector must be specified");
    } else if (!name.blank() && selector.present()) {
      List.of(name, selector).forEach(each -> each.forbidden("name and selector are mutually exclusive"));
    }
    if (!name.legacyRules() && !name.blank()) {
      name.invalid(Names.pathSegmentErrors(name.text()));
    }
    LabelSelectors.check(selector);
    Values.oneOf(reference.parameterNotFoundAction(), List.of("Deny", "Allow"));
  }

  private static void actions(ListField<FieldValue> actions) {
    var seen = new HashSet<String>();
    for (var action : actions) {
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
