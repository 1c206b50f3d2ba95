package dev.keelson.agent.pod.spec;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/**
 * The AppArmor profile that a pod requests for one of its containers.
 *
 * @param name of a profile on the node; for {@link Type#INVALID}, the value of the annotation
 */
public record AppArmorProfile(Type type, String name) {
  private static final String ANNOTATION = "container.apparmor.security.beta.kubernetes.io/";
  private static final String LOCALHOST = "localhost/";

  public enum Type { RUNTIME_DEFAULT, LOCALHOST, UNCONFINED, INVALID }

  /** In kubelet's order: the container's field, the deprecated annotation, the pod's field. */
  public static Optional<AppArmorProfile> of(JsonNode pod, JsonNode container) {
    return ofField(container)
        .or(() -> ofAnnotation(
            pod.path("metadata").path("annotations").path(ANNOTATION + container.path("name").asText()).asText("")))
        .or(() -> ofField(pod.path("spec")));
  }

  private static Optional<AppArmorProfile> ofField(JsonNode owner) {
    var field = owner.path("securityContext").path("appArmorProfile");
    return switch (field.path("type").asText("")) {
      case "" -> Optional.empty();
      case "RuntimeDefault" -> profile(Type.RUNTIME_DEFAULT, "");
      case "Localhost" -> profile(Type.LOCALHOST, field.path("localhostProfile").asText());
      default -> profile(Type.UNCONFINED, "");
    };
  }

  private static Optional<AppArmorProfile> ofAnnotation(String value) {
    return switch (value) {
      case "" -> Optional.empty();
      case "runtime/default" -> profile(Type.RUNTIME_DEFAULT, "");
      case "unconfined" -> profile(Type.UNCONFINED, "");
      default -> value.startsWith(LOCALHOST) && value.length() > LOCALHOST.length()
          ? profile(Type.LOCALHOST, value.substring(LOCALHOST.length())) : profile(Type.INVALID, value);
    };
  }

  private static Optional<AppArmorProfile> profile(Type type, String name) {
    return Optional.of(new AppArmorProfile(type, name));
  }
}
