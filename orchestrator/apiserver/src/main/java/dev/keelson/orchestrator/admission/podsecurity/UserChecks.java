package dev.keelson.orchestrator.admission.podsecurity;

import java.util.Optional;

/** Checks that restricted pods do not run as root. */
final class UserChecks {
  private static final String REASON = "runAsNonRoot != true";

  private UserChecks() {}

  static Optional<Finding> nonRoot(PodView pod) {
    var offenders = pod.offenders(each -> !each.runAsNonRoot().orElse(true));
    if (!offenders.isEmpty()) {
      return Finding.of(REASON, offenders + " must not set securityContext.runAsNonRoot=false");
    }
    if (pod.security().runAsNonRoot().orElse(false)) {
      return Finding.NONE;
    }
    var unset = pod.containersWhere(each -> !each.hasRunAsNonRoot());
    return unset.isEmpty() ? Finding.NONE : Finding.of(REASON,
        "pod or " + Wording.containers(unset) + " must set securityContext.runAsNonRoot=true");
  }

  static Optional<Finding> root(PodView pod) {
    var offenders = pod.offenders(each -> each.runAsUser().orElse(-1) == 0);
    return offenders.isEmpty() ? Finding.NONE : Finding.of("runAsUser=0", offenders + " must not set runAsUser=0");
  }
}
