package dev.keelson.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A page in docs/reference with generated parts. {@code -Drewrite=true} updates those and nothing else. */
public record ReferencePage(String name) {
  public String text() throws IOException {
    return Files.readString(file());
  }

  /** Compares the rows of the first table below this heading. */
  public void assertRows(String heading, List<String> rows) throws IOException {
    var table = Pattern.compile("(?ms)(^#+ " + Pattern.quote(heading) + "\n.*?^\\|---[-|]*\n)((?:\\|[^\n]*\n)*+)")
        .matcher(text());
    assertTrue(table.find(), name + " has no table below the heading " + heading);
    var generated = String.join("\n", rows) + "\n";
    if (Boolean.getBoolean("rewrite")) {
      Files.writeString(file(), table.replaceFirst("$1" + Matcher.quoteReplacement(generated)));
    } else {
      assertEquals(generated, table.group(2), name + " is out of date; run this test with -Drewrite=true");
    }
  }

  /** Compares everything after the page's introduction. */
  public void assertSections(String generated) throws IOException {
    var page = text().split("\n## ", 2)[0] + generated;
    if (Boolean.getBoolean("rewrite")) {
      Files.writeString(file(), page);
    } else {
      assertEquals(page, text(), name + " is out of date; run this test with -Drewrite=true");
    }
  }

  private Path file() {
    return Path.of(System.getProperty("keelson.sources", ".."), "docs", "reference", name);
  }
}
