package dev.keelson.etcdctl.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LinesTest {
  @Test
  void a_password_prompt_leaves_the_rest_of_a_piped_input_to_the_next() {
    var piped = new ByteArrayInputStream("first\nsecond\n".getBytes(UTF_8));
    assertEquals(Optional.of("first"), new Lines(piped).next());
    assertEquals(Optional.of("second"), new Lines(piped).next());
  }
}
