package dev.keelson.orchestrator.admission.podsecurity;

import java.util.Optional;

/** Checks a pod for one forbidden setting. */
@FunctionalInterface
interface Check {
  Optional<Finding> find(PodView pod);

  /** Skips the check for Windows pods, where the setting does not exist. */
  default Check exceptOnWindows() {
    return pod -> pod.isForWindows() ? Finding.NONE : find(pod);
  }

  default Check exceptInUserNamespace() {
    return pod -> pod.hasUserNamespace() ? Finding.NONE : find(pod);
  }
}
