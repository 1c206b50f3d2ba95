package dev.keelson.orchestrator.rules.access;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.MatchResourcesField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.MutatingAdmissionPolicyBindingField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.MutatingAdmissionPolicyField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.MutationField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpecField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.ValidatingAdmissionPolicyField;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Validates MutatingAdmissionPolicies and their bindings, apart from their expressions. */
final class MutatingPolicies {
  private static final Set<String> OPERATIONS = Set.of("*", "CONNECT", "CREATE", "UPDATE");

  private MutatingPolicies() {}

  static void policy(MutatingAdmissionPolicyField policy) {
    AdmissionPolicies.policy(ValidatingAdmissionPolicyField.of(policy));
    var spec = policy.spec();
    operations(spec.matchConstraints());
    if (spec.mutations().blank()) {
      spec.mutations().required("mutations must contain at least one item");
    }
    spec.mutations().forEach(MutatingPolicies::mutation);
    Values.oneOf(spec.reinvocationPolicy(), Set.of("IfNeeded", "Never"));
  }

  static void binding(MutatingAdmissionPolicyBindingField binding) {
    AdmissionPolicies.reference(ValidatingAdmissionPolicyBindingSpecField.of(binding.spec()));
    operations(binding.spec().matchResources());
  }

  /** Rejects DELETE, which has no object to mutate. */
  private static void operations(MatchResourcesField match) {
    match.resourceRules().stream().flatMap(rule -> rule.operations().stream())
        .filter(operation -> operation.text().equals("DELETE"))
        .forEach(operation -> Values.supported(operation, OPERATIONS));
  }

  private static void mutation(MutationField mutation) {
    var type = mutation.patchType();
    var fields = new TreeMap<String, FieldValue>(
        Map.of("ApplyConfiguration", mutation.applyConfiguration(), "JSONPatch", mutation.jsonPatch()));
    Values.oneOf(type, fields.keySet());
    if (!fields.containsKey(type.text())) {
      return;
    }
    fields.forEach((name, field) -> {
      if (name.equals(type.text()) && !field.present()) {
        field.required("must be specified when patchType is " + name);
      } else if (!name.equals(type.text()) && field.present()) {
        field.invalid("must not be specified when patchType is " + type.text());
      }
    });
  }
}
