package dev.keelson.acceptance.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Expectation.Kind;
import org.junit.jupiter.api.Test;

final class ExpectationTest {
  @Test
  void an_error_message_that_names_the_file_is_no_listing() {
    var listed = new Expectation("ls /x", Kind.CONTAINS, "/x");
    assertTrue(listed.isMetBy(0, "/x\n", ""));
    assertFalse(listed.isMetBy(0, "", "ls: /x: No such file or directory\n"));
    assertFalse(listed.isMetBy(1, "/x\n", ""));
  }

  @Test
  void a_number_is_not_found_in_another() {
    var two = new Expectation("wc -l", Kind.PRINTS, "2");
    assertTrue(two.isMetBy(0, "2\n", "a warning"));
    assertFalse(two.isMetBy(0, "12\n", ""));
    assertFalse(two.isMetBy(2, "2\n", ""));
  }

  @Test
  void a_failure_needs_its_exit_code_and_its_message() {
    var refused = new Expectation("touch /x", Kind.FAILS, "Read-only");
    assertTrue(refused.isMetBy(1, "", "touch: /x: Read-only file system"));
    assertFalse(refused.isMetBy(0, "", "touch: /x: Read-only file system"));
    assertFalse(refused.isMetBy(1, "", "pod not found"));
  }
}
