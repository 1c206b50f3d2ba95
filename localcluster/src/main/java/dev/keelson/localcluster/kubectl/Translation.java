package dev.keelson.localcluster.kubectl;

import dev.keelson.localcluster.kubectl.Arguments.Flag;
import dev.keelson.localcluster.plan.Scripts;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * How to run the real kubectl for a command line.
 *
 * @param manifest its standard input; if empty, it inherits ours
 * @param notes lines for standard error, which show the current form of the command
 */
record Translation(List<String> arguments, Optional<String> manifest, List<String> notes) {
  static final String CHANGE_CAUSE = "kubernetes.io/change-cause";

  private static final Set<String> EXEC_FLAGS = Set.of("container", "stdin", "tty", "quiet", "pod-running-timeout");

  static Translation of(List<String> typed) {
    var line = Arguments.parse(typed);
    if (line.verb().equals("exec")) {
      return exec(line);
    }
    if (line.has("help")) {
      return unchanged(line);
    }
    return switch (line.verb()) {
      case "run" -> RunTranslator.translate(line);
      case "get" -> get(line);
      // Every current kubectl still accepts --record, but its warning names no replacement.
      default -> new Translation(typed, Optional.empty(), line.isOn("record") ? List.of(recordNote()) : List.of());
    };
  }

  static Translation unchanged(Arguments line) {
    return new Translation(line.typed(), Optional.empty(), List.of());
  }

  private static Translation get(Arguments line) {
    if (line.operands().size() > 1 || line.rest().isPresent() || !line.flags().stream().allMatch(Flag::isGlobal)) {
      return unchanged(line);
    }
    var verb = List.of("api-resources");
    return new Translation(join(verb, line.words(_ -> true)), Optional.empty(),
        List.of(currentForm(join(verb, line.redacted(_ -> true)))));
  }

  /**
   * Old versions took flags after the command as their own, as in {@code exec POD bash -n NAMESPACE}. If they would
   * have rejected those flags, as in {@code exec POD ls -l}, the flags can only be meant for the command.
   */
  private static Translation exec(Arguments line) {
    var operands = line.operands();
    boolean hasFile = operands.size() > 1 && line.flags().stream()
        .anyMatch(flag -> flag.name().equals("filename") && flag.position() < operands.get(1).position());
    int first = hasFile ? 1 : 2;
    if (line.rest().isPresent() || operands.size() <= first) {
      return unchanged(line);
    }
    int start = operands.get(first).position();
    boolean ownsAll = line.flags().stream().filter(flag -> flag.position() > start).allMatch(Translation::isForExec);
    Predicate<Flag> own = flag -> ownsAll || flag.position() < start;
    var words = operands.stream().map(Arguments.Operand::word).toList();
    var head = words.subList(0, first);
    var command = join(List.of("--"),
        ownsAll ? words.subList(first, words.size()) : line.typed().subList(start, line.typed().size()));
    return new Translation(join(head, line.words(own), command), Optional.empty(),
        List.of(currentForm(join(head, line.redacted(own), command))));
  }

  private static boolean isForExec(Flag flag) {
    return !flag.lacksValue() && (flag.isGlobal() || EXEC_FLAGS.contains(flag.name()))
        && (!flag.name().equals("container") || String.valueOf(flag.value()).matches("[a-z0-9-]+"));
  }

  static String currentForm(List<String> arguments) {
    return "With current kubectl: kubectl " + arguments.stream().map(Scripts::quote).collect(Collectors.joining(" "));
  }

  static String recordNote() {
    return "Instead of --record, use: kubectl annotate TYPE NAME " + CHANGE_CAUSE + "=TEXT";
  }

  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only read
  static List<String> join(List<String>... parts) {
    return Arrays.stream(parts).flatMap(List::stream).toList();
  }
}
