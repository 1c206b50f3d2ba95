package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.LabelSelectors;
import dev.keelson.orchestrator.rules.pod.PodSpecs;
import dev.keelson.orchestrator.selector.LabelSelector;
import java.util.List;
import java.util.Set;

/** Validates a pod template and the selector that must match it. */
final class Templates {
  private static final String MISMATCH = "`selector` does not match template `labels`";

  private Templates() {}

  /** @param kind as in "empty selector is invalid for deployment" */
  static void selector(FieldValue spec, String kind) {
    var selector = spec.at("selector");
    if (!selector.present()) {
      if (!spec.exact() || !kind.equals("daemonset")) {
        selector.required("");
      }
      return;
    }
    LabelSelectors.check(selector);
    if (LabelSelectors.isEmpty(selector)) {
      selector.invalid("empty selector is invalid for " + kind);
    }
  }

  /** An invalid selector is not compared, and an absent one matches nothing. */
  static void matched(FieldValue spec) {
    if (spec.exact() && !spec.at("selector").present()) {
      spec.at("template", "metadata", "labels").orEmptyMap().invalid(MISMATCH);
    } else if (isUsable(spec)) {
      matched(spec, LabelSelector.of(spec.at("selector").node()));
    }
  }

  static boolean isUsable(FieldValue spec) {
    return !spec.exact() || spec.at("selector").passes(LabelSelectors::check);
  }

  /** Of Deployments and ReplicaSets, whose template is only checked if the selector is valid. */
  static void replicated(FieldValue spec) {
    selector(spec, "deployment");
    if (isUsable(spec)) {
      matched(spec);
      serving(spec.at("template"), "ReplicaSet");
    } else {
      spec.at("selector").invalid("invalid label selector");
    }
  }

  static void matched(FieldValue spec, LabelSelector selector) {
    var labels = spec.at("template", "metadata", "labels");
    if (!selector.isEverything() && !selector.matches(labels.node())) {
      labels.orEmptyMap().invalid(MISMATCH);
    }
  }

  /** For pods that run without an end. */
  static void serving(FieldValue template, String kind) {
    PodSpecs.template(template);
    restartsAlways(template, kind);
  }

  /** Requires restartPolicy Always. */
  static void restartsAlways(FieldValue template, String kind) {
    var policy = template.at("spec", "restartPolicy");
    if (!policy.is("Always")) {
      policy.unsupported(Set.of("Always"));
    }
    if (template.at("spec", "activeDeadlineSeconds").present()) {
      template.at("spec", "activeDeadlineSeconds").forbidden("activeDeadlineSeconds in " + kind + " is not Supported");
    }
  }

  static void unknownStrategy(FieldValue strategy, List<String> types) {
    if (strategy.exact()) {
      strategy.unsupported(strategy.node(), types);
    } else {
      strategy.at("type").unsupported(types);
    }
  }
}
