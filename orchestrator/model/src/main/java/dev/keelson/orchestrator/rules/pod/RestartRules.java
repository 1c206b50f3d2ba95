package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.ContainerField;
import dev.keelson.orchestrator.rules.fields.core.v1.ContainerRestartRuleField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSpecField;
import java.util.Set;

/** Validates a container's own {@code restartPolicy} and its {@code restartPolicyRules}. */
final class RestartRules {
  private static final String RESTART_ALL = "RestartAllContainers";
  private static final int RULES_MAX = 20;
  private static final int EXIT_CODES_MAX = 255;

  private RestartRules() {}

  static void check(ContainerField container) {
    var policy = container.restartPolicy();
    var rules = container.restartPolicyRules();
    if (policy.present()) {
      Values.supported(policy, Set.of("Always", "Never", "OnFailure"));
    } else if (!rules.blank()) {
      policy.required("must specify restartPolicy when restart rules are used");
    }
    if (rules.size() > RULES_MAX) {
      rules.tooMany(RULES_MAX);
    }
    rules.forEach(RestartRules::rule);
  }

  private static void rule(ContainerRestartRuleField rule) {
    Values.supported(rule.action(), rule.enabled(Feature.RESTART_ALL_CONTAINERS_ON_CONTAINER_EXITS)
        ? Set.of("Restart", RESTART_ALL) : Set.of("Restart"));
    var codes = rule.exitCodes();
    if (!codes.present()) {
      codes.required("must be specified");
      return;
    }
    Values.supported(codes.operator(), Set.of("In", "NotIn"));
    if (codes.values().size() > EXIT_CODES_MAX) {
      codes.values().tooMany(EXIT_CODES_MAX);
    }
  }

  /** Whether any container can restart the others, also those that have completed. */
  static boolean canRestartAll(PodSpecField spec) {
    return Containers.all(spec).stream().flatMap(container -> container.restartPolicyRules().stream())
        .anyMatch(rule -> rule.action().is(RESTART_ALL));
  }

  /** Whether a container that exited with this code is started again. */
  static boolean restarts(ContainerField container, String podPolicy, long exitCode) {
    for (var rule : container.restartPolicyRules()) {
      boolean listed = rule.exitCodes().values().stream().anyMatch(code -> code.number() == exitCode);
      if (listed == rule.exitCodes().operator().is("In")) {
        return true;
      }
    }
    var policy = container.restartPolicy().present() ? container.restartPolicy().text() : podPolicy;
    return policy.equals("Always") || (policy.equals("OnFailure") && exitCode != 0);
  }
}
