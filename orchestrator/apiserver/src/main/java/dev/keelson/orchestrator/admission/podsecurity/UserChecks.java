package dev.keelson.orchestrator.admission.podsecurity;

import java.util.Optional;

/** Checks that restricted pods do not run as root. */
final class UserChecks {
  private static final String REASON = "runAsNonRoot != true";

  private UserChecks() {}

  static Optional<Finding> nonRoot(PodView pod) {
    var setters = pod.setters(each -> !each.runAsNonRoot().orElse(true));
    if (!setters.isEmpty()) {
      return Finding.of(REASON, setters + " must not set securityContext.runAsNonRoot=false");
    }
    if (pod.security().runAsNonRoot().orElse(false)) {
      return Finding.NOTHING;
    }
    var silent = pod.named(each -> !each.hasRunAsNonRoot());
    return silent.isEmpty() ? Finding.NOTHING : Finding.of(REASON,
        "pod or " + Wording.containers(silent) + " must set securityContext.runAsNonRoot=true");
  }

  static Optional<Finding> root(PodView pod) {
    var setters = pod.setters(each -> each.runAsUser().orElse(-1) == 0);
    return setters.isEmpty() ? Finding.NOTHING : Finding.of("runAsUser=0", setters + " must not set runAsUser=0");
  }
}
