package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.batch.v1.SuccessPolicyRule;
import java.util.Optional;

/** When an indexed job has succeeded although not all of its indexes have ({@code spec.successPolicy}). */
final class SuccessRules {
  private SuccessRules() {}

  /** Returns the message for the first rule that is met. */
  static Optional<String> firstMet(Job job, IndexSet succeeded) {
    var rules = job.spec().successPolicy().rules();
    for (int at = 0; at < rules.size() && succeeded.total() > 0; at++) {
      if (isMet(rules.get(at), succeeded, job.spec().completions().orElse(0))) {
        return Optional.of("Matched rules at index " + at);
      }
    }
    return Optional.empty();
  }

  private static boolean isMet(SuccessPolicyRule rule, IndexSet succeeded, int completions) {
    var among = rule.succeededIndexes().map(text -> IndexSet.parse(text, completions));
    int succeededCount = among.map(succeeded::intersect).orElse(succeeded).total();
    return succeededCount >= rule.succeededCount().orElse(among.map(IndexSet::total).orElse(Integer.MAX_VALUE));
  }
}
