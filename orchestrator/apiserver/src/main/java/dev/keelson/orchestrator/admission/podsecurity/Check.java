package dev.keelson.orchestrator.admission.podsecurity;

import java.util.Optional;

/** Checks a pod for one forbidden setting. */
@FunctionalInterface
interface Check {
  Optional<Finding> find(PodView pod);

  /** Skips the check for Windows pods, where the setting does not exist. */
  default Check exceptOnWindows() {
    return pod -> pod.isForWindows() ? Finding.NOTHING : find(pod);
  }

  default Check exceptWithOwnUsers() {
    return pod -> pod.hasOwnUsers() ? Finding.NOTHING : find(pod);
  }
}
