package dev.keelson.bench.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.bench.measure.Outcome;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ComparisonTest {
  private final Comparison figures = new Comparison("ours", "peer", _ -> { });

  @Test
  void the_median_of_an_even_number_of_rounds_lies_between_the_two_in_the_middle() {
    List.of(100, 400, 200, 300).forEach(rate -> figures.add("ours", "puts", rate));
    assertEquals("250 (100-400)", figures.table().rows().getFirst().get(1));
  }

  @Test
  void the_ratio_divides_our_median_by_that_of_the_peer() {
    List.of(900, 100, 300).forEach(rate -> figures.addLoad("ours", "puts", round(rate, 0)));
    figures.addLoad("peer", "puts", round(100, 0));
    assertEquals(List.of(List.of("puts", "300 (100-900)", "100", "3.00")), figures.summary().rows());
  }

  @Test
  void a_peer_without_figures_or_with_zero_has_no_ratio() {
    figures.add("ours", "memory", 75);
    figures.add("peer", "memory", 0);
    figures.add("ours", "CPU", 0.1);
    assertEquals(List.of(List.of("memory", "75.0", "0.000", "-"), List.of("CPU", "0.100", "-", "-")),
        figures.table().rows());
  }

  @Test
  void a_markdown_table_keeps_numbers_to_the_right() {
    var table = new Table(List.of("what", "ours"), List.of(List.of("put", "1"), List.of("a range", "20")));
    assertEquals(
        """
        | what    | ours |
        | ------- | ---: |
        | put     |    1 |
        | a range |   20 |""",
        table.markdown());
  }

  @Test
  void a_failed_request_in_one_round_fails_the_row() {
    List.of(0, 1, 0).forEach(errors -> figures.addLoad("ours", "puts", round(300, errors)));
    figures.addLoad("peer", "puts", round(100, 0));
    assertEquals(List.of(List.of("puts", "failed", "100", "-")), figures.summary().rows());
    assertEquals(List.of("puts on ours"), figures.failures());
  }

  @Test
  void the_page_has_the_setup_and_the_sections_without_details() throws IOException {
    var page = new PerformancePage();
    figures.addDetail("ours", "a detail", 1);
    page.add("Only details", "Method.", figures);
    figures.add("ours", "puts", 300);
    page.add("Puts", "Method.", figures);
    var text = page.markdown("Two cores.");
    assertTrue(text.contains("\n\nTwo cores.\n\n"), text);
    assertTrue(text.contains("\n\n## Puts\n\nMethod.\n\n" + figures.summary().markdown() + "\n\n## "), text);
    List.of("a detail", "Only details", "{{").forEach(absent -> assertFalse(text.contains(absent), absent));
    assertEquals(2, figures.table().rows().size());
  }

  private static Outcome round(int operations, int errors) {
    return new Outcome(operations, 1, 1, 2, 3, 0, 4, errors, "");
  }
}
