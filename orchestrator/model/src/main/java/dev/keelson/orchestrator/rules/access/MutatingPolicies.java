package dev.keelson.orchestrator.rules.access;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Validates MutatingAdmissionPolicies and their bindings, apart from their expressions. */
final class MutatingPolicies {
  private static final Set<String> OPERATIONS = Set.of("*", "CONNECT", "CREATE", "UPDATE");
  private static final Map<String, String> FIELDS =
      new TreeMap<>(Map.of("ApplyConfiguration", "applyConfiguration", "JSONPatch", "jsonPatch"));

  private MutatingPolicies() {}

  static void policy(FieldValue policy) {
    AdmissionPolicies.policy(policy);
    var spec = policy.at("spec");
    operations(spec.at("matchConstraints"));
    if (spec.at("mutations").blank()) {
      spec.at("mutations").required("mutations must contain at least one item");
    }
    spec.at("mutations").items().forEach(MutatingPolicies::mutation);
    oneOf(spec.at("reinvocationPolicy"), Set.of("IfNeeded", "Never"));
  }

  static void binding(FieldValue binding) {
    AdmissionPolicies.reference(binding.at("spec"));
    operations(binding.at("spec", "matchResources"));
  }

  /** A deletion has no object to change. */
  private static void operations(FieldValue match) {
    match.at("resourceRules").items().stream().flatMap(rule -> rule.at("operations").items().stream())
        .filter(operation -> operation.text().equals("DELETE"))
        .forEach(operation -> Values.supported(operation, OPERATIONS));
  }

  private static void mutation(FieldValue mutation) {
    var type = mutation.at("patchType");
    oneOf(type, FIELDS.keySet());
    if (!FIELDS.containsKey(type.text())) {
      return;
    }
    FIELDS.forEach((name, field) -> {
      if (name.equals(type.text()) && !mutation.at(field).present()) {
        mutation.at(field).required("must be specified when patchType is " + name);
      } else if (!name.equals(type.text()) && mutation.at(field).present()) {
        mutation.at(field).invalid("must not be specified when patchType is " + type.text());
      }
    });
  }

  private static void oneOf(FieldValue field, Set<String> values) {
    if (field.blank()) {
      field.required("");
    } else {
      Values.supported(field, values);
    }
  }
}
