package dev.keelson.orchestrator.admission.policy;

import dev.keelson.orchestrator.admission.match.AdmissionEnvironments;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.CelEnvironment;
import dev.keelson.orchestrator.cel.type.DeclType;
import dev.keelson.orchestrator.types.admissionregistration.v1.Variable;
import java.util.LinkedHashMap;
import java.util.Map;

/** The types of a policy's variables, each of which may use earlier ones. Used by one validation's thread. */
final class Variables {
  private final Map<String, DeclType> known = new LinkedHashMap<>();
  private CelEnvironment language;

  Variables(CelEnvironment language) {
    this.language = language;
    declare();
  }

  private void declare() {
    language =
        language.with(Map.of(AdmissionEnvironments.VARIABLES, DeclType.object("kubernetes.variables", known, 2)));
  }

  /** @throws BadExpression if the expression is invalid; the variable is then declared with any type */
  void add(Variable variable) {
    var name = variable.name();
    known.put(name, DeclType.ANY);
    try {
      known.put(name, language.typeCheck(variable.expression()).result());
    } finally {
      declare();
    }
  }

  /** Like {@link #add}, but ignores an invalid expression. */
  void tryAdd(Variable variable) {
    try {
      add(variable);
    } catch (BadExpression _) {
      // This error was reported when the policy was stored.
    }
  }

  CelEnvironment language() {
    return language;
  }
}
