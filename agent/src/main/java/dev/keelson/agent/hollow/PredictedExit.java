package dev.keelson.agent.hollow;

import dev.keelson.agent.pod.ImageName;
import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.types.core.v1.Container;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Predicts from a container's command how long it runs and with which code it exits.
 *
 * <p>The input is {@code command} and {@code args}, or the TEXT of {@code sh -c TEXT}, split into statements at
 * newlines, {@code ;} and {@code &&}. {@code sleep N} takes that long, {@code exit N} exits with N, {@code false}
 * fails, and the commands in {@link #INSTANT_COMMANDS} take no time. Anything else, including a loop, runs forever.
 * Without a command, the images in {@link #SHELL_IMAGES} exit unless they have stdin.
 *
 * <p>In a container that is expected to exit, as in a Job, unknown commands succeed, and conditional blocks such as
 * {@code if} are skipped. Only a deliberate endless wait keeps it running.
 *
 * @param time the time until the container exits; empty for never
 */
record PredictedExit(Optional<Duration> time, int exitCode) {
  static final PredictedExit FOREVER = new PredictedExit(Optional.empty(), 0);

  /** Common commands that exit at once. */
  private static final Set<String> INSTANT_COMMANDS = Set.of("true", ":", "echo", "date", "printf", "ls", "cat", "env",
      "hostname",
      "id", "uname", "whoami", "perl", "expr", "touch", "mkdir", "cp", "rm", "set", "cd", "export", "wget", "nslookup");

  /** Images whose default command is a shell, or prints a greeting. */
  private static final Set<String> SHELL_IMAGES = Set.of("busybox", "alpine", "ubuntu", "debian", "centos", "fedora",
      "bash", "perl", "hello-world");

  /** Common idioms that keep a container running. */
  private static final Pattern ENDLESS = Pattern.compile("while\\s+(?:true|:|sleep).*|tail\\s+-[fF].*");
  private static final Set<String> OPENING = Set.of("if", "for", "while", "until", "case");
  private static final Set<String> CLOSING = Set.of("fi", "done", "esac");
  private static final Set<String> SHELL_NAMES = Set.of("sh", "bash", "ash");
  private static final Pattern BETWEEN_STATEMENTS = Pattern.compile("\\s*(?:;|&&|\n)\\s*");
  private static final Pattern BLANKS = Pattern.compile("\\s+");

  /**
   * Analyzes a container's command.
   *
   * @param defaultTime the run time of a command that does not sleep
   * @param mustExit whether the container is expected to terminate
   */
  static PredictedExit of(Container container, Duration defaultTime, boolean mustExit) {
    var words = new ArrayList<>(container.command());
    words.addAll(container.args());
    if (words.isEmpty()) {
      return mustExit || (!container.stdin() && SHELL_IMAGES.contains(ImageName.of(container.image()).baseName()))
          ? new PredictedExit(Optional.of(defaultTime), 0)
          : FOREVER;
    }
    return ofCommand(words, defaultTime, mustExit);
  }

  static PredictedExit ofCommand(List<String> words, Duration defaultTime, boolean mustExit) {
    var statements = isShell(words) ? List.of(BETWEEN_STATEMENTS.split(words.get(2).strip(), -1))
        : List.of(String.join(" ", words));
    return mustExit ? simulate(unconditional(statements), defaultTime, true) : simulate(statements, defaultTime, false);
  }

  /** Returns the statements outside conditional blocks and loops, plus the deliberate endless waits. */
  private static List<String> unconditional(List<String> statements) {
    var unconditional = new ArrayList<String>();
    int depth = 0;
    for (var statement : statements) {
      var first = BLANKS.split(statement.strip(), -1)[0];
      if (ENDLESS.matcher(statement.strip()).matches()) {
        unconditional.add(statement);
      }
      depth += OPENING.contains(first) ? 1 : 0;
      if (depth == 0) {
        unconditional.add(statement);
      }
      depth -= CLOSING.contains(first) && depth > 0 ? 1 : 0;
    }
    return unconditional;
  }

  private static boolean isShell(List<String> words) {
    return words.size() > 2 && SHELL_NAMES.contains(basename(words.get(0))) && words.get(1).matches("-[a-z]*c");
  }

  private static String basename(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  private static PredictedExit simulate(List<String> statements, Duration defaultTime, boolean mustExit) {
    var slept = Optional.<Duration>empty();
    int code = 0;
    for (var statement : statements) {
      var words = BLANKS.split(statement.strip(), -1);
      var argument = words.length > 1 ? words[1] : "";
      var command = basename(words[0]);
      switch (command) {
        case "sleep" -> {
          var time = GoDuration.tryParseLenient(argument);
          if (time.isEmpty()) {
            return FOREVER;
          }
          slept = slept.map(time.get()::plus).or(() -> time);
          code = 0;
        }
        case "exit" -> {
          return new PredictedExit(slept.or(() -> Optional.of(defaultTime)), exitCode(argument, code));
        }
        case "false" -> code = 1;
        case "" -> { }
        default -> {
          if (!(mustExit || INSTANT_COMMANDS.contains(command)) || ENDLESS.matcher(statement.strip()).matches()) {
            return FOREVER;
          }
          code = 0;
        }
      }
    }
    return new PredictedExit(slept.or(() -> Optional.of(defaultTime)), code);
  }

  /** Returns the argument of {@code exit} or, without one, the previous command's exit code. */
  private static int exitCode(String argument, int before) {
    return argument.matches("\\d{1,3}") ? Integer.parseInt(argument) : before;
  }
}
