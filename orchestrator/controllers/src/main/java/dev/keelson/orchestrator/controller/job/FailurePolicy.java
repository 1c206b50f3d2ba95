package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.batch.v1.PodFailurePolicyAction;
import dev.keelson.orchestrator.types.batch.v1.PodFailurePolicyOnExitCodesOperator;
import dev.keelson.orchestrator.types.batch.v1.PodFailurePolicyOnExitCodesRequirement;
import dev.keelson.orchestrator.types.batch.v1.PodFailurePolicyOnPodConditionsPattern;
import dev.keelson.orchestrator.types.batch.v1.PodFailurePolicyRule;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.Optional;

/**
 * How a job handles a failed pod: the first matching rule counts ({@code spec.podFailurePolicy}).
 *
 * @param rules empty when the job has no policy
 */
record FailurePolicy(List<PodFailurePolicyRule> rules) {
  /** The action of a matching rule, and a message that says which rule matched and why. */
  record Match(PodFailurePolicyAction action, String message) {}

  static FailurePolicy of(Job job) {
    return new FailurePolicy(job.spec().podFailurePolicy().rules());
  }

  Optional<Match> match(Pod pod) {
    for (int at = 0; at < rules.size(); at++) {
      var rule = rules.get(at);
      var action = rule.action();
      var suffix = " matching %s rule at index %d".formatted(rule.actionText(), at);
      var cause = rule.hasOnExitCodes()
          ? byExitCode(pod, rule.onExitCodes())
          : byCondition(pod, rule.onPodConditions());
      if (cause.isPresent()) {
        return Optional.of(new Match(action, cause.get() + suffix));
      }
    }
    return Optional.empty();
  }

  /** Whether the failure counts towards the limits. */
  boolean counts(Pod pod) {
    return match(pod).map(match -> match.action() != PodFailurePolicyAction.IGNORE).orElse(true);
  }

  private static Optional<String> byExitCode(Pod pod, PodFailurePolicyOnExitCodesRequirement wanted) {
    for (var list : List.of(pod.status().containerStatuses(), pod.status().initContainerStatuses())) {
      for (var container : list) {
        var name = container.name();
        int code = container.state().terminated().exitCode();
        boolean named = wanted.containerName().orElse(name).equals(name);
        if (named && code != 0 && matchesExitCode(wanted, code)) {
          return Optional.of("Container %s for pod %s failed with exit code %d".formatted(name, path(pod), code));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean matchesExitCode(PodFailurePolicyOnExitCodesRequirement wanted, int code) {
    return wanted.values().contains(code) == (wanted.operator() == PodFailurePolicyOnExitCodesOperator.IN);
  }

  private static Optional<String> byCondition(Pod pod, List<PodFailurePolicyOnPodConditionsPattern> patterns) {
    for (var pattern : patterns) {
      for (var condition : pod.status().conditions()) {
        var type = condition.type();
        if (type.equals(pattern.type())
            && condition.status().equals(pattern.hasStatus() ? pattern.status() : "True")) {
          return Optional.of("Pod %s has condition %s".formatted(path(pod), type));
        }
      }
    }
    return Optional.empty();
  }

  private static String path(Pod pod) {
    return pod.namespace() + "/" + pod.name();
  }
}
