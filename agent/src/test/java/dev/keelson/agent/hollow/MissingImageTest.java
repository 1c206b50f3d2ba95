package dev.keelson.agent.hollow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.pod.ImageName;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MissingImageTest {
  private static Optional<String> objection(String image) {
    return MissingImage.pullError(ImageName.of(image));
  }

  @Test
  void an_image_may_say_itself_that_it_is_not_there() {
    assertEquals(Optional.of("rpc error: code = NotFound desc = failed to pull and unpack image"
        + " \"docker.io/library/foo:non-existent\": failed to resolve reference \"docker.io/library/foo:non-existent\":"
        + " docker.io/library/foo:non-existent: not found"), objection("foo:non-existent"));
    assertEquals(Optional.empty(), objection("nginx:1.25"));
  }

  @Test
  void nobody_finds_a_registry_in_the_domain_that_is_never_there() {
    assertEquals(Optional.of(true), objection("there-is-no.invalid/such:1").map(
        text -> text.endsWith("dial tcp: lookup there-is-no.invalid: no such host")));
  }
}
