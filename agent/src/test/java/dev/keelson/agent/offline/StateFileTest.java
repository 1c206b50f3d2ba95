package dev.keelson.agent.offline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StateFileTest {
  private static final SavedKey SECRET = new SavedKey("Secret", "default", "login");
  private static final byte[] VALUE = "a password".getBytes(UTF_8);

  private static StateFile written(Path data) throws IOException {
    var file = new StateFile(data, () -> "n1", new SecureRandom());
    file.write(Map.of(SECRET, VALUE));
    return file;
  }

  @Test
  void only_the_same_node_with_its_key_reads_the_file(@TempDir Path data) throws IOException {
    var file = written(data);
    assertArrayEquals(VALUE, file.read().get(SECRET));
    for (var name : List.of(StateFile.NAME, StateFile.KEY)) {
      assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve(name))));
    }
    assertThrows(IOException.class, new StateFile(data, () -> "n2", new SecureRandom())::read);
    for (var key : List.of("0".repeat(64), "x".repeat(64), "")) {
      Files.writeString(data.resolve(StateFile.KEY), key);
      assertThrows(IOException.class, file::read);
    }
    assertArrayEquals(VALUE, written(data).read().get(SECRET), "with a new key");
  }

  @Test
  void every_truncation_and_changed_byte_is_noticed(@TempDir Path data) throws IOException {
    var file = written(data);
    var path = data.resolve(StateFile.NAME);
    var intact = Files.readAllBytes(path);
    for (int i = 0; i < intact.length; i++) {
      Files.write(path, Arrays.copyOf(intact, i));
      assertThrows(IOException.class, file::read);
      var changed = intact.clone();
      changed[i]++;
      Files.write(path, changed);
      assertThrows(IOException.class, file::read);
    }
  }
}
