package dev.keelson.agent.admission;

import dev.keelson.agent.admission.AdmissionChecks.Refusal;
import dev.keelson.agent.pod.spec.AppArmorRequest;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Rejects pods with an AppArmor profile if the kernel does not support AppArmor. */
public final class AppArmor {
  private AppArmor() {}

  public static boolean isEnabled(Path sys) {
    try {
      return Files.isDirectory(sys.resolve("kernel/security/apparmor"))
          && Files.readString(sys.resolve("module/apparmor/parameters/enabled")).startsWith("Y");
    } catch (IOException absent) {
      return false;
    }
  }

  /** Returns why the pod is rejected; empty if it is admitted. */
  public static Optional<Refusal> refusal(boolean enabled, Pod pod) {
    boolean wanted = Containers.withResources(pod.spec()).stream()
        .flatMap(container -> AppArmorRequest.of(pod, container).stream())
        .anyMatch(profile -> profile.type() != AppArmorRequest.Type.UNCONFINED);
    return enabled || !wanted ? Optional.empty()
        : Optional.of(new Refusal("AppArmor", "Cannot enforce AppArmor: AppArmor is not enabled on the host"));
  }
}
