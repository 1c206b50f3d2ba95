package dev.keelson.images.oci;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ImageNameTest {
  @ParameterizedTest
  @CsvSource({
      "nginx, docker.io/library/nginx:latest, nginx:latest",
      "index.docker.io/library/nginx:1.27, docker.io/library/nginx:1.27, nginx:1.27",
      "me/app:v1_RC, docker.io/me/app:v1_RC, me/app:v1_RC",
      "library/a/b, docker.io/library/a/b:latest, library/a/b:latest",
      "localhost/app, localhost/app:latest, localhost/app:latest",
      "registry:5000/app, registry:5000/app:latest, registry:5000/app:latest",
      "[::1]:5000/a/b:2, [::1]:5000/a/b:2, [::1]:5000/a/b:2"})
  void a_name_is_completed(String text, String full, String familiar) {
    assertEquals(full, ImageName.of(text).toString());
    assertEquals(familiar, ImageName.of(text).familiar());
    assertEquals(ImageName.of(text), ImageName.of(familiar));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Nginx", "nginx:", ":1", "a//b", "../a", "a.io/../b", "a:..", "a.io/_manifests", "a b",
      "a@sha256:00"})
  void an_invalid_name_is_refused(String text) {
    assertEquals(Optional.empty(), ImageName.parse(text));
  }
}
