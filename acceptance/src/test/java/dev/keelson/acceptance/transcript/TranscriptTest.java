package dev.keelson.acceptance.transcript;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TranscriptTest {
  private static final String TEXT = """
      == first
      $ txn
      % in a terminal
      < a
      <
      <none>

      # printed
      exit 0
      @ differs: why
      ours

      # A remark.
      == second
      ~ get
      """;

  @TempDir Path directory;

  private Transcript read(String text) throws IOException {
    return Transcript.read(Files.writeString(directory.resolve("t.txt"), text));
  }

  @Test
  void each_line_belongs_to_one_part_of_one_command() throws IOException {
    var first = new Entry("t.txt:2", List.of("== first"), "txn", false, List.of("a", ""), List.of("in a terminal"),
        List.of("<none>", "", "# printed", "exit 0"), Map.of("differs: why", List.of("ours")));
    var second = new Entry(
        "t.txt:15", List.of("", "# A remark.", "== second"), "get", true, List.of(), List.of(), List.of(), Map.of());
    assertEquals(
        List.of(new Transcript.Section("first", List.of(first)), new Transcript.Section("second", List.of(second))),
        read(TEXT).sections());
    assertEquals(Optional.of(new Entry.Difference("why", List.of("ours"))), first.intended());
  }

  @Test
  void a_rewrite_changes_nothing_by_itself() throws IOException {
    var transcript = read(TEXT);
    Files.delete(transcript.file());
    transcript.write();
    assertEquals(TEXT, Files.readString(transcript.file()));
  }

  @Test
  void a_first_command_without_its_mark_is_not_passed_over() {
    var refused = assertThrows(IllegalStateException.class, () -> read("get a\n$ get b\n"));
    assertTrue(refused.toString().contains("t.txt does not begin with a command"), refused::toString);
  }
}
