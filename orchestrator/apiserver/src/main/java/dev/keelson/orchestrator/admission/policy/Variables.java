package dev.keelson.orchestrator.admission.policy;

import dev.keelson.orchestrator.admission.match.Vocabulary;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.Language;
import dev.keelson.orchestrator.cel.type.Declared;
import dev.keelson.orchestrator.types.admissionregistration.v1.Variable;
import java.util.LinkedHashMap;
import java.util.Map;

/** The types of a policy's variables. Each may use the previous ones. Owned by one check. */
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

  /** @throws BadExpression when its expression is none; it may be anything then */
  void add(Variable variable) {
    var name = variable.name();
    known.put(name, Declared.ANY);
    try {
      known.put(name, language.examine(variable.expression()).result());
    } finally {
      declare();
    }
  }

  /** One whose expression is none may be anything. */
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
