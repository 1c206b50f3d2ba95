package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.transcript.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The player, with plain bash instead of the lab. */
final class TutorialPlayerTest {
  @TempDir Path directory;

  private void play(String text) throws IOException {
    var transcript = Transcript.read(Files.writeString(directory.resolve("t.txt"), "== test\n" + text));
    try (var player = new TutorialPlayer(_ -> new ProcessBuilder("bash"), directory)) {
      player.play(transcript.sections().getFirst());
    }
  }

  @Test
  void each_shell_keeps_its_variables_and_endless_commands_are_stopped() throws IOException {
    play("""
        $ word=one
        $ echo "[$word]"; echo 42   rest >&2; false
        [one]
        <n> r...
        exit 1
        $ echo "[$word]"
        % in the node
        []
        $ tr a-z A-Z
        < typed
        TYPED
        $ test -t 1 && echo $word
        % in a terminal
        one
        $ echo $BASHPID >pid; echo ready; exec tail -f /dev/null
        % until interrupted
        ready
        ~ echo x >>tries; wc -l <tries
        3
        """);
    assertFalse(ProcessHandle.of(Long.parseLong(Files.readString(directory.resolve("pid")).strip())).isPresent());
  }

  @ParameterizedTest
  @ValueSource(strings = {"$ echo a\n", "$ echo ab\na\n", "$ echo a; false\na\n", "$ echo a\na\nexit 1\n",
      "$ echo a; echo b\nb\na\n", "$ echo a\n<n>\n", "$ echo a\na\na\n", "$ exit\n"})
  void any_other_output_or_exit_code_fails(String text) {
    assertThrows(AssertionError.class, () -> play(text));
  }

  @Test
  void the_transcripts_use_only_notes_that_the_player_knows() throws IOException {
    try (var files = Files.list(TutorialCases.FILES)) {
      files.flatMap(file -> Transcript.read(file).entries().stream()).forEach(entry ->
          assertTrue(TutorialPlayer.NOTES.containsAll(entry.notes()) && entry.others().isEmpty(), entry.place()));
    }
  }
}
