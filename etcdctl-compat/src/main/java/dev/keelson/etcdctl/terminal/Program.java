package dev.keelson.etcdctl.terminal;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs another program with this one's standard streams. */
public final class Program {
  private Program() {}

  /** Nothing when it ended well; else why not, as Go's {@code os/exec} says it. */
  public static Optional<String> run(List<String> words, Map<String, String> more) throws InterruptedException {
    return run(new ProcessBuilder(words).inheritIO(), more);
  }

  /** The same with an empty standard input. */
  public static Optional<String> runWithoutInput(List<String> words, Map<String, String> more)
      throws InterruptedException {
    return run(new ProcessBuilder(words).inheritIO().redirectInput(new File("/dev/null")), more);
  }

  private static Optional<String> run(ProcessBuilder builder, Map<String, String> more) throws InterruptedException {
    try {
      asCalled(builder.environment());
      builder.environment().putAll(more);
      var code = builder.start().waitFor();
      return code == 0 ? Optional.empty() : Optional.of(code > 128 ? signal(code - 128) : "exit status " + code);
    } catch (IOException unstartable) {
      return Optional.of(unstartable(builder.command().getFirst(), unstartable));
    }
  }

  /** Undoes what was set only for Java: the notes of the C program, and a locale that can encode every file name. */
  public static void asCalled(Map<String, String> environment) {
    environment.remove(Handover.VARIABLE);
    var locale = environment.remove("KEELSON_CALLERS_LC_ALL");
    if (locale != null && locale.isEmpty()) {
      environment.remove("LC_ALL");
    } else if (locale != null) {
      environment.put("LC_ALL", locale);
    }
  }

  private static String unstartable(String name, IOException why) {
    var missing = String.valueOf(why.getMessage()).contains("No such file");
    if (name.indexOf('/') < 0) {
      return "exec: \"" + name + "\": executable file not found in $PATH";
    }
    return "fork/exec " + name + ": " + (missing ? "no such file or directory" : "permission denied");
  }

  private static String signal(int number) {
    return switch (number) {
      case 2 -> "signal: interrupt";
      case 9 -> "signal: killed";
      case 15 -> "signal: terminated";
      default -> "exit status " + (number + 128);
    };
  }
}
