package dev.keelson.orchestrator.admission.policy;

import dev.keelson.orchestrator.admission.match.AdmissionEnvironments;
import dev.keelson.orchestrator.admission.match.MatchConditions;
import dev.keelson.orchestrator.admission.match.MatchScope;
import dev.keelson.orchestrator.cel.Expression;
import dev.keelson.orchestrator.types.admissionregistration.v1.FailurePolicyType;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.ParamKind;
import dev.keelson.orchestrator.types.admissionregistration.v1.ReinvocationPolicyType;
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
    ParamKind paramKind,
    MatchScope scope,
    MatchConditions conditions,
    Map<String, Expression> variables,
    List<CompiledMutation> mutations,
    boolean reinvoked,
    boolean strict) {
  static MutatingPolicy of(MutatingAdmissionPolicy policy) {
    var spec = policy.spec();
    var variables = new LinkedHashMap<String, Expression>();
    spec.variables().forEach(variable -> variables.put(variable.name(),
        AdmissionEnvironments.mutations().compileStored(variable.expression())));
    return new MutatingPolicy(policy.name(), spec.paramKind(),
        MatchScope.ofResources(spec.matchConstraints()), MatchConditions.of(spec.matchConditions()),
        variables, spec.mutations().stream().map(CompiledMutation::of).toList(),
        spec.reinvocationPolicy() == ReinvocationPolicyType.IF_NEEDED,
        spec.failurePolicy() != FailurePolicyType.IGNORE);
  }
}
