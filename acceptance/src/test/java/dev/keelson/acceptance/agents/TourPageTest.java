package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.acceptance.transcript.Entry;
import dev.keelson.acceptance.transcript.Transcript.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tour's format, with plain bash instead of a cluster. */
final class TourPageTest {
  @TempDir Path directory;

  private static Section parse(String page) {
    return TourPage.parse(page.lines().toList());
  }

  private void play(String page) {
    try (var player = new TutorialPlayer(_ -> new ProcessBuilder("bash"), directory)) {
      player.play(parse(page));
    }
  }

  @Test
  void console_blocks_share_a_shell_and_other_text_is_ignored() {
    play("""
        ```sh
        $ false
        ```
        ```console
        $ address=10.0.0.1
        $ tr a-z A-Z <<'END'
        $address
        END
        $ADDRESS
        ```
        $ false
        ```console
        $ echo at $address
        at <ip>
        ```
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "$ echo a\nb\n", "$ echo node1\n<ip>\n", "$ cat <<'END'\na\n"})
  void a_wrong_output_or_an_incomplete_block_fails(String block) {
    assertThrows(AssertionError.class, () -> play("```console\n" + block + "```\n"));
  }

  @Test
  void only_queries_are_repeated() {
    var tour = parse("""
        ```console
        $ kubectl get pods
        $ kubectl delete pods
        $ sample() { curl $url; }
        $ sample
        $ sudo keelson why
        $ sudo keelson up
        ```
        """);
    assertEquals(List.of("kubectl get pods", "sample", "sudo keelson why"),
        tour.entries().stream().filter(Entry::repeats).map(Entry::command).toList());
  }

  @Test
  void every_command_of_the_page_is_in_a_block_that_is_played() throws IOException {
    var lines = Files.readAllLines(TourPage.FILE);
    assertEquals(lines.stream().filter(line -> line.startsWith("$ ")).count(), TourPage.parse(lines).entries().size());
  }
}
