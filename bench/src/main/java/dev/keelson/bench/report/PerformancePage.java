package dev.keelson.bench.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Fills the template of the manual's performance page with the sections of one run. Only the main thread uses it. */
public final class PerformancePage {
  private final List<String> sections = new ArrayList<>();

  /** Leaves out the details, and a section that has nothing else. */
  public void add(String heading, String method, Comparison results) {
    var summary = results.summary();
    if (!summary.rows().isEmpty()) {
      sections.add(Report.section(heading, method, summary));
    }
  }

  /** The setup is a paragraph about versions and machine. */
  public String markdown(String setup) throws IOException {
    try (var template = Objects.requireNonNull(PerformancePage.class.getResourceAsStream("performance.md.in"))) {
      return new String(template.readAllBytes(), StandardCharsets.UTF_8)
          .replace("{{setup}}", setup).replace("{{sections}}", String.join("\n", sections).strip());
    }
  }
}
