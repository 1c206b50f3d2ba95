package dev.keelson.orchestrator.rules.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.core.v1.PodField;
import dev.keelson.orchestrator.status.FieldError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AppArmorAnnotationsTest {
  private final List<FieldError> errors = new ArrayList<>();

  private PodField pod(Map<String, String> profiles) {
    var pod = JsonNodeFactory.instance.objectNode();
    pod.putObject("spec").putArray("containers").addObject().put("name", "c");
    profiles.forEach((name, profile) ->
        pod.withObject("/metadata/annotations").put("container.apparmor.security.beta.kubernetes.io/" + name, profile));
    return PodField.of(FieldValue.of(pod, errors));
  }

  private List<String> details() {
    return errors.stream().map(FieldError::body).toList();
  }

  @Test
  void an_annotation_names_a_container_and_a_valid_profile() {
    AppArmorAnnotations.validateCreate(pod(Map.of("c", "localhost/web")));
    AppArmorAnnotations.validateCreate(pod(Map.of("c", "web")));
    AppArmorAnnotations.validateCreate(pod(Map.of("d", "unconfined")));
    assertEquals(List.of("Invalid value: \"web\": invalid AppArmor profile name: \"web\"",
        "Invalid value: \"d\": container not found"), details());
  }

  @Test
  void annotations_cannot_change() {
    var confined = pod(Map.of("c", "runtime/default"));
    var unconfined = pod(Map.of("c", "unconfined"));
    AppArmorAnnotations.validateUpdate(confined, confined);
    AppArmorAnnotations.validateUpdate(unconfined, pod(Map.of()));
    AppArmorAnnotations.validateUpdate(unconfined, confined);
    AppArmorAnnotations.validateUpdate(pod(Map.of()), confined);
    assertEquals(List.of("Forbidden: may not add AppArmor annotations",
        "Forbidden: may not remove or update AppArmor annotations",
        "Forbidden: may not remove or update AppArmor annotations"), details());
  }
}
