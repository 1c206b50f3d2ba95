package dev.keelson.api.etcd.config;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table of etcd's flags, with which docs/reference/flags.md ends. */
final class FlagsPageTest {
  private static final Path PAGE = Path.of("..", "docs", "reference", "flags.md");
  private static final String HEADER = "| flag of etcd | meaning |\n|---|---|\n";

  @Test
  void the_page_lists_every_flag_of_etcd() throws IOException {
    var text = Files.readString(PAGE);
    assertTrue(text.contains(HEADER), "flags.md has no table of etcd's flags");
    var page = text.substring(0, text.indexOf(HEADER)) + HEADER
        + flags(Flag.Support.HERE).map(FlagsPageTest::row).collect(joining())
        + "\nThese have no effect, which the member logs: " + names(Flag.Support.NONE)
        + ".\n\nA member refuses to start with " + names(Flag.Support.NOT_BUILT) + ".\n";
    if (Boolean.getBoolean("rewrite")) {
      Files.writeString(PAGE, page);
    }
    assertEquals(page, Files.readString(PAGE), "flags.md is out of date; run this test with -Drewrite=true");
  }

  private static Stream<Flag> flags(Flag.Support meaning) {
    return Flags.ALL.stream().filter(flag -> flag.meaning() == meaning);
  }

  private static String names(Flag.Support meaning) {
    return flags(meaning).map(flag -> "`--" + flag.name() + "`").collect(joining(", "));
  }

  private static String row(Flag flag) {
    return "| `--" + flag.name() + (flag.initial().isEmpty() ? "" : "=" + flag.initial()) + "` | "
        + flag.help().replace("<", "\\<") + " |\n";
  }
}
