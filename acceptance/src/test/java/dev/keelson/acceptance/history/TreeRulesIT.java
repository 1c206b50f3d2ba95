package dev.keelson.acceptance.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules must find what is wrong, or their silence proves nothing. */
@Tag("core")
final class TreeRulesIT {
  private static final TreeCall FIRST = write("a", 5, 0, 0, 10);

  @Test
  void calls_in_any_order_that_their_times_allow_are_fine() {
    check(0, FIRST, write("b", 6, 5, 20, 40), read("a", 5, 21, 30), read("b", 6, 22, 29), write("c", 8, 6, 41, 50));
  }

  @Test
  void a_stale_read_is_found() {
    check(1, FIRST, write("b", 6, 5, 20, 30), read("a", 5, 31, 40));
  }

  @Test
  void a_lost_write_is_found() {
    check(1, FIRST, write("b", 6, 5, 20, 30), write("c", 7, 5, 31, 40));
  }

  @Test
  void an_index_that_is_given_again_is_found() {
    check(1, FIRST, write("b", 5, 0, 5, 12));
    check(1, FIRST, read("b", 5, 20, 30));
  }

  @Test
  void a_write_with_an_older_index_is_found() {
    check(1, write("a", 9, 0, 0, 10), new TreeCall("other", true, "b", 8, 0, 20, 30));
  }

  private static void check(int violations, TreeCall... calls) {
    var findings = new Findings();
    new TreeRules(findings).check(List.of(calls));
    assertEquals(violations, findings.all().size(), () -> findings.all().toString());
  }

  private static TreeCall write(String value, long index, long previous, long began, long ended) {
    return new TreeCall("k", true, value, index, previous, began, ended);
  }

  private static TreeCall read(String value, long index, long began, long ended) {
    return new TreeCall("k", false, value, index, 0, began, ended);
  }
}
