package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.rules.fields.core.v1.PodTemplateSpecField;
import dev.keelson.orchestrator.rules.fields.meta.v1.LabelSelectorField;
import dev.keelson.orchestrator.rules.meta.LabelSelectors;
import dev.keelson.orchestrator.rules.pod.PodSpecs;
import dev.keelson.orchestrator.selector.LabelSelector;
import java.util.Set;

/** Validates a pod template and the selector that must match it. */
final class Templates {
  private static final String MISMATCH = "`selector` does not match template `labels`";

  private Templates() {}

  /** @param kind as in "empty selector is invalid for deployment" */
  static void selector(LabelSelectorField selector, String kind) {
    if (!selector.present()) {
      if (!kind.equals("daemonset")) { // for a DaemonSet, it is reported only as a mismatch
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
  static void checkMatch(LabelSelectorField selector, PodTemplateSpecField template) {
    if (!selector.present()) {
      template.metadata().labels().orEmptyMap().invalid(MISMATCH);
    } else if (LabelSelectors.isValid(selector)) {
      checkMatch(LabelSelector.of(selector.view()), template);
    }
  }

  /** Checks a Deployment's or ReplicaSet's selector and, only if that is valid, its template. */
  static void checkReplicated(LabelSelectorField selector, PodTemplateSpecField template) {
    selector(selector, "deployment");
    if (LabelSelectors.isValid(selector)) {
      checkMatch(selector, template);
      checkLongRunning(template, "ReplicaSet");
    } else {
      selector.invalid("invalid label selector");
    }
  }

  static void checkMatch(LabelSelector selector, PodTemplateSpecField template) {
    var labels = template.metadata().labels();
    if (!selector.isEverything() && !selector.matches(template.view().metadata().labels())) {
      labels.orEmptyMap().invalid(MISMATCH);
    }
  }

  static void checkLongRunning(PodTemplateSpecField template, String kind) {
    PodSpecs.template(template);
    restartsAlways(template, kind);
  }

  static void restartsAlways(PodTemplateSpecField template, String kind) {
    var policy = template.spec().restartPolicy();
    if (!policy.is("Always")) {
      policy.unsupported(Set.of("Always"));
    }
    if (template.spec().activeDeadlineSeconds().present()) {
      template.spec().activeDeadlineSeconds().forbidden("activeDeadlineSeconds in " + kind + " is not Supported");
    }
  }
}
