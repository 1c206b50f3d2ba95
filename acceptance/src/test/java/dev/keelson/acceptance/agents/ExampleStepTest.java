package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ExampleStepTest {
  @Test
  void only_console_blocks_have_steps() {
    assertEquals(List.of(new ExampleStep("cd $HOME", ""), new ExampleStep("ls", "a\nb")),
        ExampleStep.in("```sh\n$ no\n```\ntext\n```console\n$ cd $HOME\n$ ls\na\nb\n```\n$ no\n"));
    assertThrows(AssertionError.class, () -> ExampleStep.in("```console\n$ ls\n```\n"));
  }

  @Test
  void a_lost_request_or_an_unused_version_does_not_match() {
    var step = new ExampleStep("", "v2=N   lost=0");
    assertTrue(step.matches("v2=10 lost=0\n"));
    assertFalse(step.matches("v2=0 lost=0\n"));
    assertFalse(step.matches("v2=10 lost=1\n"));
  }

  @Test
  void an_ellipsis_hides_no_further_line() {
    var step = new ExampleStep("", "NAME\npod/canary-...");
    assertTrue(step.matches("NAME\npod/canary-5d8f\n"));
    assertFalse(step.matches("NAME\npod/canary-5d8f\npod/stable-77c4\n"));
  }
}
