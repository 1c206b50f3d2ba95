package dev.keelson.dist.manual;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NoticesTest {
  @Test
  void a_library_without_a_known_license_stops_the_packaging(@TempDir Path tree) throws IOException {
    Files.writeString(tree.resolve("third-party.txt"), "asm | ASM | MIT | somebody | https://example.org\n");
    Files.createFile(Files.createDirectory(tree.resolve("lib")).resolve("asm-extra-1.0.jar"));
    var message = String.valueOf(assertThrows(IOException.class, () -> Notices.of(tree, tree)).getMessage());
    assertTrue(message.contains("asm-extra-1.0.jar") && message.contains("third-party.txt"), message);
  }
}
