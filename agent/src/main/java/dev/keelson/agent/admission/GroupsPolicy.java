package dev.keelson.agent.admission;

import dev.keelson.agent.admission.AdmissionChecks.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.SupplementalGroupsPolicy;
import java.util.Optional;

/** Rejects {@code supplementalGroupsPolicy: Strict} where the runtime would add the image's groups all the same. */
public final class GroupsPolicy {
  public static final String UNSUPPORTED = "SupplementalGroupsPolicy=Strict is not supported in this node";

  private GroupsPolicy() {}

  public static boolean isStrict(Pod pod) {
    return pod.spec().securityContext().supplementalGroupsPolicy() == SupplementalGroupsPolicy.STRICT;
  }

  /** Returns why the pod is rejected; empty if it does not need the feature, or the runtime supports it. */
  public static Optional<Refusal> refusal(boolean supported, Pod pod) {
    return supported || !isStrict(pod) ? Optional.empty()
        : Optional.of(new Refusal("SupplementalGroupsPolicyNotSupported", UNSUPPORTED));
  }
}
