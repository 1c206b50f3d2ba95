package dev.keelson.commands.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BrowserTest {
  private static final String LINK = "https://10.0.0.1:6443/ui/#ticket=a.b";

  @Test
  void the_link_is_passed_in_a_file_that_only_the_user_can_read(@TempDir Path directory) throws IOException {
    var page = Browser.writeRedirect(LINK, Map.of("XDG_RUNTIME_DIR", directory.toString(), "DISPLAY", ":0"), "ada")
        .orElseThrow();
    assertTrue(Files.readString(page).contains("url=" + LINK + "\""));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(page)));
  }

  @Test
  void no_browser_starts_as_root_or_without_a_desktop(@TempDir Path directory) throws IOException {
    var runtime = directory.toString();
    assertEquals(Optional.empty(),
        Browser.writeRedirect(LINK, Map.of("XDG_RUNTIME_DIR", runtime, "DISPLAY", ":0"), "root"));
    assertEquals(Optional.empty(), Browser.writeRedirect(LINK, Map.of("XDG_RUNTIME_DIR", runtime), "ada"));
  }
}
