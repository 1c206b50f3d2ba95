package dev.keelson.orchestrator.rules.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.Rules;
import dev.keelson.orchestrator.status.FieldError;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StatusAnnotationsTest {
  @ParameterizedTest
  @CsvSource({"kubernetes.io/config.mirror, mirror pod annotation",
      "container.apparmor.security.beta.kubernetes.io/c, AppArmor annotations"})
  void a_status_write_cannot_change_how_the_node_runs_the_pod(String key, String name) {
    var with = pod(key, "runtime/default");
    var without = pod("other", "value");
    assertEquals(List.of(), errors(with, with));
    assertEquals(List.of("Forbidden: may not add " + name), errors(with, without));
    assertEquals(List.of("Forbidden: may not remove or update " + name), errors(without, with));
    assertEquals(List.of("Forbidden: may not remove or update " + name), errors(pod(key, "unconfined"), with));
  }

  @Test
  void it_can_change_other_annotations() {
    assertEquals(List.of(), errors(pod("other", "new"), pod("other", "old")));
  }

  private static ObjectNode pod(String key, String value) {
    var pod = JsonNodeFactory.instance.objectNode();
    pod.putObject("metadata").put("name", "web").put("namespace", "default").put("resourceVersion", "1")
        .putObject("annotations").put(key, value);
    pod.putObject("spec").putArray("containers").addObject().put("name", "c");
    return pod;
  }

  private static List<String> errors(ObjectNode pod, ObjectNode old) {
    return Rules.of(Release.V1_32).validateStatus(PodRules.POD, pod, old).stream().map(FieldError::body).toList();
  }
}
