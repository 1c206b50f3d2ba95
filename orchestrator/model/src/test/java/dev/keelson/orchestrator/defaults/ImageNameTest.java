package dev.keelson.orchestrator.defaults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ImageNameTest {
  @ParameterizedTest
  @CsvSource({"nginx,Always", "nginx:latest,Always", "nginx:1.27,IfNotPresent", "reg:5000/nginx,Always",
      "reg:5000/nginx:2,IfNotPresent", "nginx@sha256:ab,IfNotPresent", "nginx:latest@sha256:ab,Always",
      "Reg.example/a_b/c--d.e__f,Always", "[::1]:5000/nginx,Always", "Nginx,IfNotPresent", "a b:latest,IfNotPresent"})
  void the_tag_decides_whether_to_pull(String image, String policy) {
    assertEquals(policy, ImageName.pullPolicy(image).toString());
  }
}
