package dev.keelson.agent.admission;

import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Optional;

/**
 * Rejects pods that are meant for another operating system. Pod Security relies on this: it exempts Windows pods from
 * its rules on capabilities, privilege escalation and seccomp.
 */
public final class PodOsCheck {
  private static final String LINUX = "linux";

  private PodOsCheck() {}

  /** Returns why a pod is rejected, in kubelet's words. */
  public static Optional<AdmissionChecks.Refusal> refusal(Pod pod) {
    if (!pod.metadata().labels().getOrDefault("kubernetes.io/os", LINUX).equals(LINUX)) {
      return Optional.of(new AdmissionChecks.Refusal("PodOSSelectorNodeLabelDoesNotMatch",
          "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label"));
    }
    if (pod.spec().os().hasName() && !pod.spec().os().name().equals(LINUX)) {
      return Optional.of(new AdmissionChecks.Refusal("PodOSNotSupported",
          "Failed to admit pod as the OS field doesn't match node OS"));
    }
    return Optional.empty();
  }
}
