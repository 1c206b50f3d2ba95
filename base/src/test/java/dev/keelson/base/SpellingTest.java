package dev.keelson.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SpellingTest {
  private static final List<String> FLAGS = List.of("--data-dir", "--wal-dir", "--name", "--node-name", "--kubeconfig");

  @Test
  void small_mistakes_are_corrected() {
    assertEquals(Optional.of("--data-dir"), Spelling.nearest("--datadir", FLAGS));
    assertEquals(Optional.of("--data-dir"), Spelling.nearest("-DATA_DIR", FLAGS));
    assertEquals(Optional.of("--name"), Spelling.nearest("--nmae", FLAGS));
    assertEquals(Optional.of("--kubeconfig"), Spelling.nearest("--kubconfg", FLAGS));
  }

  @Test
  void a_part_of_a_word_finds_the_whole() {
    assertEquals(Optional.of("--kubeconfig"), Spelling.nearest("--config", FLAGS));
  }

  @Test
  void an_unrelated_word_has_no_suggestion() {
    assertEquals(Optional.empty(), Spelling.nearest("--verbose", FLAGS));
    assertEquals(Optional.empty(), Spelling.nearest("", FLAGS));
  }
}
