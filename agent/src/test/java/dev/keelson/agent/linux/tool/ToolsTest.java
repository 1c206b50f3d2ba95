package dev.keelson.agent.linux.tool;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ToolsTest {
  @Test
  void a_program_that_hangs_is_killed_with_the_child_that_holds_its_output() {
    var tools = new Tools(List.of(), Duration.ofSeconds(2));
    var failure = assertThrows(ToolFailure.class, () -> tools.run("sh", "-c", "sleep 400; true"));
    assertEquals("sh -c sleep 400; true was killed after 2 s: ", failure.getMessage());
  }

  @Test
  void an_interrupted_listing_is_repeated_but_not_for_ever(@TempDir Path directory) throws Exception {
    var warn = "echo 'Dump was interrupted and may be inconsistent.' >&2";
    var once = "if mkdir \"$0\" 2>/dev/null; then echo '[]'; " + warn + "; else echo '[1]'; fi";
    assertEquals("[1]", Tools.HOST.readJson("sh", "-c", once, directory.resolve("ran").toString()).toString());
    var failure = assertThrows(IOException.class, () -> Tools.HOST.readJson("sh", "-c", warn));
    assertEquals("sh -c " + warn + " was interrupted by changes 10 times", failure.getMessage());
  }

  @Test
  void warnings_are_no_part_of_a_listing_and_a_listing_is_no_warning() throws Exception {
    var listing = "[\"Dump was interrupted\"]";
    assertEquals(listing, Tools.HOST.readJson("sh", "-c", "echo '# Warning' >&2; echo \"$0\"", listing).toString());
    var failure = assertThrows(ToolFailure.class, () -> Tools.HOST.readJson("sh", "-c", "echo no >&2; exit 3"));
    assertEquals("sh -c echo no >&2; exit 3 exited with code 3: no", failure.getMessage());
  }

  @Test
  void a_listing_can_be_filtered_by_line() throws Exception {
    assertEquals("7\n", Tools.HOST.readLines("7"::equals, "sh", "-c", "seq 100000; echo 7 >&2"));
  }

  @Test
  void a_program_that_finishes_gives_its_output_or_its_exit_code() throws Exception {
    assertEquals("text", Tools.HOST.runWithInput("text", "sh", "-c", "echo warning >&2; cat"));
    var failure = assertThrows(ToolFailure.class, () -> Tools.HOST.run("sh", "-c", "echo no; exit 3"));
    assertEquals("sh -c echo no; exit 3 exited with code 3: no", failure.getMessage());
  }
}
