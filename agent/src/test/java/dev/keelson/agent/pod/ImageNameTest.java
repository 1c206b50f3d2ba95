package dev.keelson.agent.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ImageNameTest {
  private static final String DIGEST = "@sha256:00000000000000000000000000000000";

  @Test
  void what_is_left_out_is_put_in() {
    assertEquals("docker.io/library/nginx:latest", ImageName.of("nginx").toString());
    assertEquals("docker.io/library/nginx:1.25", ImageName.of("nginx:1.25").toString());
    assertEquals("docker.io/vish/stress:latest", ImageName.of("vish/stress").toString());
    assertEquals("registry.k8s.io/pause:3.9", ImageName.of("registry.k8s.io/pause:3.9").toString());
    assertEquals("localhost:5000/a/b:latest", ImageName.of("localhost:5000/a/b").toString());
    assertEquals("docker.io/library/x@sha256:00ff", ImageName.of("x@sha256:00ff").toString());
    assertEquals("docker.io/library/x", ImageName.of("x:1@sha256:00ff").repository());
    assertEquals("pause", ImageName.of("registry.k8s.io/pause:3.9").baseName());
  }

  @ParameterizedTest
  @ValueSource(strings = {"docker.io/jocatalin/kubernetes-bootcamp:v1", "Registry.example:5000/a_b/c--d.e:V1_2-x",
      "[fd00::1]:5000/x", "nginx" + DIGEST, "nginx:1.25" + DIGEST})
  void what_runtimes_take_is_a_name(String text) {
    assertEquals(Optional.empty(), ImageName.validationError(text));
  }

  @ParameterizedTest
  @CsvSource({
      "nginx:1:2, invalid reference format",
      "a//b, invalid reference format",
      "nginx:, invalid reference format",
      "Nginx:1, invalid reference format: repository name (library/Nginx) must be lowercase"})
  void nonsense_is_no_name(String text, String why) {
    assertEquals(Optional.of("Failed to apply default image tag \"" + text + "\": couldn't parse image name \"" + text
        + "\": " + why), ImageName.validationError(text));
  }

  @Test
  void a_name_has_an_end() {
    assertEquals(Optional.of(true), ImageName.validationError("a.".repeat(100_000) + "a").map(
        why -> why.endsWith("repository name must not be more than 255 characters")));
  }
}
