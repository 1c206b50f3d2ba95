package dev.keelson.orchestrator.admission.podsecurity;

/**
 * A check with the versions for which it applies. A later rule with the same id replaces an earlier one.
 *
 * @param since the first minor version of Kubernetes with this rule
 * @param instead the id of the baseline rule that this stricter rule replaces; may be empty
 */
record Rule(String id, Level level, int since, Check check, String instead) {
  static Rule baseline(String id, int since, Check check) {
    return new Rule(id, Level.BASELINE, since, check, "");
  }

  static Rule restricted(String id, int since, Check check) {
    return new Rule(id, Level.RESTRICTED, since, check, "");
  }

  Rule insteadOf(String other) {
    return new Rule(id, level, since, check, other);
  }
}
