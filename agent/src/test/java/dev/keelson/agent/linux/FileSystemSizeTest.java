package dev.keelson.agent.linux;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileSystemSizeTest {
  @TempDir
  private Path directory;

  @Test
  void the_kernel_says_how_large_a_file_system_is() throws IOException {
    var space = new NativeLinux().space(directory);
    assertEquals(Files.getFileStore(directory).getTotalSpace(), space.bytes());
    assertTrue(space.bytesFree() > 0 && space.bytesFree() <= space.bytes(), space.toString());
    assertTrue(space.filesFree() <= space.files(), space.toString());
  }

  @Test
  void where_nothing_is_the_answer_names_the_place() {
    var missing = directory.resolve("missing");
    var failure = assertThrows(LinuxFailure.class, () -> new NativeLinux().space(missing));
    assertTrue(String.valueOf(failure.getMessage()).contains(missing.toString()), failure.toString());
  }
}
