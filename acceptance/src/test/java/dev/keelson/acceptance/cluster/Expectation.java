package dev.keelson.acceptance.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** What a shell command has to do. The exit code always counts, so an error message never passes for a result. */
public record Expectation(String command, Kind kind, String text) {
  /** In a manifest, the sign after {@code #} on the line below the command. */
  public enum Kind {
    /** {@code >}: it succeeds, and prints exactly the text, apart from white space around it. */
    PRINTS,
    /** {@code ~}: it succeeds, and prints a page or a table that contains the text. */
    CONTAINS,
    /** {@code !}: it fails, and its standard error contains the text. */
    FAILS
  }

  /** Reads the comments of a manifest: {@code # $ COMMAND}, then {@code # > TEXT}, with {@code \n} between lines. */
  public static List<Expectation> in(Path manifest) throws IOException {
    var lines = Files.readAllLines(manifest).stream().filter(line -> line.matches("# [$>~!] .*")).toList();
    assertFalse(lines.isEmpty(), () -> manifest + " expects nothing");
    assertEquals(0, lines.size() % 2, () -> manifest + " has a command without an answer");
    return IntStream.range(0, lines.size() / 2).mapToObj(i -> parse(lines.get(2 * i), lines.get(2 * i + 1))).toList();
  }

  private static Expectation parse(String command, String answer) {
    assertTrue(command.startsWith("# $ "), () -> "an answer without a command: " + command);
    var kind = switch (answer.charAt(2)) {
      case '>' -> Kind.PRINTS;
      case '~' -> Kind.CONTAINS;
      case '!' -> Kind.FAILS;
      default -> throw new AssertionError("a command without an answer: " + command);
    };
    return new Expectation(command.substring(4), kind, answer.substring(4).replace("\\n", "\n"));
  }

  public Expectation withCommand(String other) {
    return new Expectation(other, kind, text);
  }

  public boolean isMetBy(int exit, String out, String err) {
    return switch (kind) {
      case PRINTS -> exit == 0 && out.strip().equals(text);
      case CONTAINS -> exit == 0 && out.contains(text);
      case FAILS -> exit != 0 && err.contains(text);
    };
  }

  @Override
  public String toString() {
    return command + " " + kind + " " + text;
  }
}
