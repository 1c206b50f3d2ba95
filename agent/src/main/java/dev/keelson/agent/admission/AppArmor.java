package dev.keelson.agent.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.admission.AdmissionChecks.Refusal;
import dev.keelson.agent.pod.spec.AppArmorProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Rejects pods with an AppArmor profile if the kernel does not support AppArmor. */
public final class AppArmor {
  private AppArmor() {}

  /** Whether AppArmor is enabled in the kernel. */
  public static boolean isEnabled(Path sys) {
    try {
      return Files.isDirectory(sys.resolve("kernel/security/apparmor"))
          && Files.readString(sys.resolve("module/apparmor/parameters/enabled")).startsWith("Y");
    } catch (IOException absent) {
      return false;
    }
  }

  /** Why the pod is rejected; empty if it is admitted. */
  public static Optional<Refusal> refusal(boolean enabled, ObjectNode pod) {
    var spec = pod.path("spec");
    boolean wanted = Stream.of(spec.path("initContainers"), spec.path("containers")).flatMap(JsonNode::valueStream)
        .flatMap(container -> AppArmorProfile.of(pod, container).stream())
        .anyMatch(profile -> profile.type() != AppArmorProfile.Type.UNCONFINED);
    return enabled || !wanted ? Optional.empty()
        : Optional.of(new Refusal("AppArmor", "Cannot enforce AppArmor: AppArmor is not enabled on the host"));
  }
}
