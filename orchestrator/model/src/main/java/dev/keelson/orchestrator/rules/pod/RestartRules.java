package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.Set;

/** Validates a container's own {@code restartPolicy} and its {@code restartPolicyRules}. */
final class RestartRules {
  private static final String RESTART_ALL = "RestartAllContainers";
  private static final int RULES_MAX = 20;
  private static final int EXIT_CODES_MAX = 255;

  private RestartRules() {}

  static void check(FieldValue container) {
    var policy = container.at("restartPolicy");
    var rules = container.at("restartPolicyRules");
    if (policy.present()) {
      Values.supported(policy, Set.of("Always", "Never", "OnFailure"));
    } else if (!rules.blank()) {
      policy.required("must specify restartPolicy when restart rules are used");
    }
    if (rules.size() > RULES_MAX) {
      rules.tooMany(RULES_MAX);
    }
    rules.items().forEach(RestartRules::rule);
  }

  private static void rule(FieldValue rule) {
    Values.supported(rule.at("action"), rule.enabled(Feature.RESTART_ALL_CONTAINERS_ON_CONTAINER_EXITS)
        ? Set.of("Restart", RESTART_ALL) : Set.of("Restart"));
    var codes = rule.at("exitCodes");
    if (!codes.present()) {
      codes.required("must be specified");
      return;
    }
    Values.supported(codes.at("operator"), Set.of("In", "NotIn"));
    if (codes.at("values").size() > EXIT_CODES_MAX) {
      codes.at("values").tooMany(EXIT_CODES_MAX);
    }
  }

  /** Whether any container can restart the others, also those that have completed. */
  static boolean canRestartAll(FieldValue spec) {
    return Containers.all(spec).stream().flatMap(container -> container.at("restartPolicyRules").items().stream())
        .anyMatch(rule -> rule.at("action").is(RESTART_ALL));
  }

  /** Whether a container that exited with this code is started again. */
  static boolean restarts(FieldValue container, String podPolicy, long exitCode) {
    for (var rule : container.at("restartPolicyRules").items()) {
      boolean listed = rule.at("exitCodes", "values").items().stream().anyMatch(code -> code.number() == exitCode);
      if (listed == rule.at("exitCodes", "operator").is("In")) {
        return true;
      }
    }
    var policy = container.at("restartPolicy").present() ? container.at("restartPolicy").text() : podPolicy;
    return policy.equals("Always") || (policy.equals("OnFailure") && exitCode != 0);
  }
}
