package dev.keelson.orchestrator.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.match.MatchConditions;
import dev.keelson.orchestrator.admission.match.MatchScope;
import dev.keelson.orchestrator.admission.match.Vocabulary;
import dev.keelson.orchestrator.cel.Expression;
import dev.keelson.orchestrator.object.Metadata;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A MutatingAdmissionPolicy with its expressions compiled.
 *
 * @param strict whether a write is refused when an expression or its patch fails
 */
record MutatingPolicy(
    String name,
    JsonNode paramKind,
    MatchScope interest,
    MatchConditions conditions,
    Map<String, Expression> variables,
    List<Mutation> mutations,
    boolean reinvoked,
    boolean strict) {
  static MutatingPolicy of(ObjectNode policy) {
    var spec = policy.path("spec");
    var variables = new LinkedHashMap<String, Expression>();
    spec.path("variables").forEach(variable -> variables.put(variable.path("name").asText(),
        Vocabulary.mutations().compileStored(variable.path("expression").asText())));
    return new MutatingPolicy(Metadata.name(policy), spec.path("paramKind"),
        MatchScope.ofResources(spec.path("matchConstraints")), MatchConditions.of(spec.path("matchConditions")),
        variables, spec.path("mutations").valueStream().map(Mutation::of).toList(),
        spec.path("reinvocationPolicy").asText().equals("IfNeeded"),
        !spec.path("failurePolicy").asText().equals("Ignore"));
  }
}
