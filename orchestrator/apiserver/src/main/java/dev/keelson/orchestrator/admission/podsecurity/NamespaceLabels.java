package dev.keelson.orchestrator.admission.podsecurity;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Validates a namespace's labels, and warns of existing pods that violate a stricter level. */
final class NamespaceLabels {
  /** The most pods that are checked, as in kube-apiserver, so that the update of a namespace stays fast. */
  private static final int PODS_MAX = 3_000;

  private final Lookup lookup;
  private final Rules rules;

  NamespaceLabels(Lookup lookup, Rules rules) {
    this.lookup = lookup;
    this.rules = rules;
  }

  void check(Review review) {
    review.object(Namespace.TYPE).ifPresent(namespace -> check(review, namespace));
  }

  private void check(Review review, Namespace namespace) {
    var policy = Policy.of(namespace);
    var former = review.old(Namespace.TYPE).map(Policy::of);
    // Existing errors do not prevent other changes.
    if (!policy.errors().isEmpty() && former.filter(old -> old.errors().equals(policy.errors())).isEmpty()) {
      throw Refusals.invalid("", "Namespace", review.subject().name(), policy.errors());
    }
    if (review.operation() == Operation.UPDATE && former.filter(old -> isStricter(policy, old)).isPresent()) {
      warn(review, policy.enforce());
    }
  }

  private static boolean isStricter(Policy policy, Policy old) {
    var now = policy.enforce();
    var before = old.enforce();
    boolean relaxed = now.minor() == before.minor() && now.level().compareTo(before.level()) <= 0;
    return !now.equals(before) && now.level() != Level.PRIVILEGED && !relaxed;
  }

  private void warn(Review review, LevelVersion standard) {
    var name = review.subject().name();
    var pods = lookup.list(Pod.TYPE, name);
    if (pods.size() > PODS_MAX) {
      review.warnings().accept("new PodSecurity enforce level only checked against the first " + PODS_MAX + " of "
          + pods.size() + " existing pods");
    }
    var byReason = new TreeMap<String, List<String>>();
    for (var pod : pods.subList(0, Math.min(pods.size(), PODS_MAX))) {
      var findings = rules.find(standard, PodView.of(pod));
      if (!findings.isEmpty()) {
        byReason.computeIfAbsent(Finding.reasons(findings), _ -> new ArrayList<>()).add(pod.name());
      }
    }
    if (!byReason.isEmpty()) {
      review.warnings().accept("existing pods in namespace \"" + name + "\" violate the new PodSecurity enforce level"
          + " \"" + standard + "\"");
    }
    byReason.entrySet().stream().map(entry -> line(entry.getValue(), entry.getKey())).sorted()
        .forEach(review.warnings());
  }

  private static String line(List<String> pods, String reasons) {
    var first = pods.stream().sorted().findFirst().orElse("");
    return switch (pods.size()) {
      case 1 -> first + ": " + reasons;
      case 2 -> first + " (and 1 other pod): " + reasons;
      default -> first + " (and " + (pods.size() - 1) + " other pods): " + reasons;
    };
  }
}
