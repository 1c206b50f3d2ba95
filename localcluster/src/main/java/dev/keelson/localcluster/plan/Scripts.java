package dev.keelson.localcluster.plan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Loads the bundled shell scripts, and quotes words for the shell. */
public final class Scripts {
  private Scripts() {}

  /** The command line that runs a command in a node, or a shell if it is empty. */
  public static List<String> enterCommand(Layout layout, Path home, String node, List<String> command) {
    return Stream.concat(Stream.of("/bin/sh", "-c", text("enter.sh"), "enter", layout.directory().toString(),
        layout.name(), home.toString(), node), command.stream()).toList();
  }

  static String text(String name) {
    try (var in = requireNonNull(Scripts.class.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException damaged) {
      throw new UncheckedIOException(damaged);
    }
  }

  /** Quotes a word for the shell, if it needs quotes. */
  public static String quote(Object value) {
    var text = value.toString();
    return text.matches("[\\w@%+=:,./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
