package dev.keelson.agent.pod.spec;

import dev.keelson.orchestrator.types.core.v1.AppArmorProfile;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Optional;

/**
 * The AppArmor profile that a pod requests for one of its containers.
 *
 * @param name the name of a profile on the node; for {@link Type#INVALID}, the value of the annotation
 */
public record AppArmorRequest(Type type, String name) {
  private static final String ANNOTATION = "container.apparmor.security.beta.kubernetes.io/";
  private static final String LOCALHOST = "localhost/";

  public enum Type { RUNTIME_DEFAULT, LOCALHOST, UNCONFINED, INVALID }

  /** Looks in kubelet's order: the container's field, the deprecated annotation, the pod's field. */
  public static Optional<AppArmorRequest> of(Pod pod, Container container) {
    return ofField(container.securityContext().appArmorProfile())
        .or(() -> ofAnnotation(pod.annotation(ANNOTATION + container.name())))
        .or(() -> ofField(pod.spec().securityContext().appArmorProfile()));
  }

  private static Optional<AppArmorRequest> ofField(AppArmorProfile field) {
    return switch (field.type()) {
      case UNSET -> Optional.empty();
      case RUNTIME_DEFAULT -> profile(Type.RUNTIME_DEFAULT, "");
      case LOCALHOST -> profile(Type.LOCALHOST, field.localhostProfile().orElse(""));
      case UNCONFINED, UNRECOGNIZED -> profile(Type.UNCONFINED, "");
    };
  }

  private static Optional<AppArmorRequest> ofAnnotation(String value) {
    return switch (value) {
      case "" -> Optional.empty();
      case "runtime/default" -> profile(Type.RUNTIME_DEFAULT, "");
      case "unconfined" -> profile(Type.UNCONFINED, "");
      default -> value.startsWith(LOCALHOST) && value.length() > LOCALHOST.length()
          ? profile(Type.LOCALHOST, value.substring(LOCALHOST.length())) : profile(Type.INVALID, value);
    };
  }

  private static Optional<AppArmorRequest> profile(Type type, String name) {
    return Optional.of(new AppArmorRequest(type, name));
  }
}
