package dev.keelson.orchestrator.warning;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.value.Labels;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Warnings about deprecated node labels, and about selectors that match nothing. */
final class SchedulingWarnings {
  private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
  private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";
  private static final Map<String, String> DEPRECATED = Map.of(
      "beta.kubernetes.io/arch", replaced(14, "kubernetes.io/arch"),
      "beta.kubernetes.io/os", replaced(14, "kubernetes.io/os"),
      "failure-domain.beta.kubernetes.io/region", replaced(17, "topology.kubernetes.io/region"),
      "failure-domain.beta.kubernetes.io/zone", replaced(17, "topology.kubernetes.io/zone"),
      "beta.kubernetes.io/instance-type", replaced(17, "node.kubernetes.io/instance-type"),
      "node-role.kubernetes.io/master", "use \"node-role.kubernetes.io/control-plane\" instead");

  private SchedulingWarnings() {}

  private static String replaced(int minor, String successor) {
    return "deprecated since v1." + minor + "; use \"" + successor + "\" instead";
  }

  static void ofNodes(FieldValue spec, Findings found) {
    for (var key : spec.at("nodeSelector").keys()) {
      Optional.ofNullable(DEPRECATED.get(key)).ifPresent(text -> found.add(spec.at("nodeSelector").key(key), text));
    }
    var affinity = spec.at("affinity", "nodeAffinity");
    affinity.at(REQUIRED, "nodeSelectorTerms").items().forEach(term -> nodeTerm(term, found));
    affinity.at(PREFERRED).items().forEach(weighted -> nodeTerm(weighted.at("preference"), found));
    for (var constraint : spec.at("topologySpreadConstraints").items()) {
      label(constraint.at("topologyKey"), found);
      selector(constraint, found);
    }
  }

  static void ofPods(FieldValue spec, Findings found) {
    for (var kind : List.of("podAffinity", "podAntiAffinity")) {
      spec.at("affinity", kind, REQUIRED).items().forEach(term -> selector(term, found));
      spec.at("affinity", kind, PREFERRED).items().forEach(weighted -> selector(weighted.at("podAffinityTerm"), found));
    }
  }

  private static void nodeTerm(FieldValue term, Findings found) {
    for (var expression : term.at("matchExpressions").items()) {
      label(expression.at("key"), found);
      for (var value : expression.at("values").items()) {
        Labels.value(value.text()).forEach(problem -> found.add(value, value.text() + " is invalid, " + problem));
      }
    }
  }

  private static void label(FieldValue key, Findings found) {
    Optional.ofNullable(DEPRECATED.get(key.text())).ifPresent(text -> found.add(key, key.text() + " is " + text));
  }

  private static void selector(FieldValue term, Findings found) {
    if (!term.at("labelSelector").present()) {
      found.add(term.at("labelSelector"), "a null labelSelector results in matching no pod");
    }
  }
}
