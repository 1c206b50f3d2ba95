package dev.keelson.orchestrator.admission.policy;

import dev.keelson.orchestrator.admission.match.Vocabulary;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.Language;
import dev.keelson.orchestrator.cel.type.Declared;
import dev.keelson.orchestrator.types.admissionregistration.v1.Variable;
import java.util.LinkedHashMap;
import java.util.Map;

/** The types of a policy's variables, each of which may use earlier ones. Used by one validation's thread. */
final class Variables {
  private final Map<String, Declared> known = new LinkedHashMap<>();
  private Language language;

  Variables(Language language) {
    this.language = language;
    declare();
  }

  private void declare() {
    language = language.with(Map.of(Vocabulary.VARIABLES, Declared.object("kubernetes.variables", known, 2)));
  }

  /** @throws BadExpression if the expression is invalid; the variable is then declared with any type */
  void add(Variable variable) {
    var name = variable.name();
    known.put(name, Declared.ANY);
    try {
      known.put(name, language.examine(variable.expression()).result());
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

  Language language() {
    return language;
  }
}
