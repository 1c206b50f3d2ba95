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
 * What a container does, read from its command: so much time, then an exit code; or it runs until it is told to end.
 *
 * <p>The rule. The words are {@code command} and {@code args}; of {@code sh -c TEXT}, the text. Text is split at
 * newlines, {@code ;} and {@code &&}, and its statements follow one another: {@code sleep N} takes so long, {@code exit
 * N} ends with N, {@code false} fails, and what is in {@link #BRIEF} takes no time. Anything else, a loop too, runs on
 * for ever. Without words it is the image that decides: those in {@link #SHELLS} end at once, since nobody talks to
 * them.
 *
 * <p>Where a container is there to end, as in a job, what is not known ends well; what may happen there or not, as
 * within {@code if}, does not. Only who waits on purpose runs on.
 *
 * @param time until it ends; empty for never
 */
record Script(Optional<Duration> time, int exitCode) {
  static final Script FOREVER = new Script(Optional.empty(), 0);

  /** Commands that people put into pods to see them end. */
  private static final Set<String> BRIEF = Set.of("true", ":", "echo", "date", "printf", "ls", "cat", "env", "hostname",
      "id", "uname", "whoami", "perl", "expr", "touch", "mkdir", "cp", "rm", "set", "cd", "export", "wget", "nslookup");

  /** Images whose own command is a shell, or a word of greeting. */
  private static final Set<String> SHELLS = Set.of("busybox", "alpine", "ubuntu", "debian", "centos", "fedora", "bash",
      "perl", "hello-world");

  /** What people write to keep a container. */
  private static final Pattern ENDLESS = Pattern.compile("while\\s+(?:true|:|sleep).*|tail\\s+-[fF].*");
  private static final Set<String> OPENING = Set.of("if", "for", "while", "until", "case");
  private static final Set<String> CLOSING = Set.of("fi", "done", "esac");
  private static final Set<String> SHELL_NAMES = Set.of("sh", "bash", "ash");
  private static final Pattern BETWEEN_STATEMENTS = Pattern.compile("\\s*(?:;|&&|\n)\\s*");
  private static final Pattern BLANKS = Pattern.compile("\\s+");

  /**
   * The script of a container.
   *
   * @param usual how long a command takes that does not say so
   * @param ends whether the container is expected to terminate
   */
  static Script of(Container container, Duration usual, boolean ends) {
    var words = new ArrayList<>(container.command());
    words.addAll(container.args());
    if (words.isEmpty()) {
      return ends || (!container.stdin() && SHELLS.contains(ImageName.of(container.image()).family()))
          ? new Script(Optional.of(usual), 0)
          : FOREVER;
    }
    return ofCommand(words, usual, ends);
  }

  static Script ofCommand(List<String> words, Duration usual, boolean ends) {
    var statements = isShell(words) ? List.of(BETWEEN_STATEMENTS.split(words.get(2).strip(), -1))
        : List.of(String.join(" ", words));
    return ends ? play(unconditional(statements), usual, true) : play(statements, usual, false);
  }

  /** Those that happen in any case, once. */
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
    return words.size() > 2 && SHELL_NAMES.contains(base(words.get(0))) && words.get(1).matches("-[a-z]*c");
  }

  private static String base(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  private static Script play(List<String> statements, Duration usual, boolean ends) {
    var slept = Optional.<Duration>empty();
    int code = 0;
    for (var statement : statements) {
      var words = BLANKS.split(statement.strip(), -1);
      var argument = words.length > 1 ? words[1] : "";
      var command = base(words[0]);
      switch (command) {
        case "sleep" -> {
          var time = GoDuration.findLenient(argument);
          if (time.isEmpty()) {
            return FOREVER;
          }
          slept = slept.map(time.get()::plus).or(() -> time);
          code = 0;
        }
        case "exit" -> {
          return new Script(slept.or(() -> Optional.of(usual)), exitCode(argument, code));
        }
        case "false" -> code = 1;
        case "" -> { }
        default -> {
          if (!(ends || BRIEF.contains(command)) || ENDLESS.matcher(statement.strip()).matches()) {
            return FOREVER;
          }
          code = 0;
        }
      }
    }
    return new Script(slept.or(() -> Optional.of(usual)), code);
  }

  /** Without a number, that of the command before. */
  private static int exitCode(String argument, int before) {
    return argument.matches("\\d{1,3}") ? Integer.parseInt(argument) : before;
  }
}
