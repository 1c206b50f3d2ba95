package dev.keelson.acceptance.transcript;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One command of a {@link Transcript}.
 *
 * @param place file and line, for failures
 * @param remarks the lines above it, which a rewrite keeps
 * @param repeats whether it runs until it gives its answer
 * @param others what it answers in other cases, by their labels
 */
public record Entry(String place, List<String> remarks, String command, boolean repeats, List<String> input,
    List<String> notes, List<String> answer, Map<String, List<String>> others) {
  private static final String ONCE = "$ ";
  private static final String REPEATED = "~ ";
  private static final String INPUT = "< ";
  private static final String NOTE = "% ";
  private static final String LABEL = "@ ";
  private static final String DIFFERS = "differs: ";

  /** An answer of ours that differs from that of the real program on purpose. */
  public record Difference(String reason, List<String> answer) {}

  static boolean isCommand(String line) {
    return line.startsWith(ONCE) || line.startsWith(REPEATED);
  }

  static Entry read(String place, List<String> above, String command, List<String> below) {
    var head = below.stream().takeWhile(line -> has(line, INPUT) || has(line, NOTE)).toList();
    var answer = new ArrayList<String>();
    var others = new LinkedHashMap<String, List<String>>();
    List<String> current = answer;
    for (var line : below.subList(head.size(), below.size())) {
      if (line.startsWith(LABEL)) {
        current = others.computeIfAbsent(text(line), _ -> new ArrayList<>());
      } else {
        current.add(line);
      }
    }
    return new Entry(
        place, above, text(command), has(command, REPEATED), texts(head, INPUT), texts(head, NOTE), answer, others);
  }

  /** An empty text has no blank behind its mark. */
  private static boolean has(String line, String mark) {
    return (line + " ").startsWith(mark);
  }

  private static String text(String line) {
    return line.substring(Math.min(ONCE.length(), line.length()));
  }

  private static List<String> texts(List<String> lines, String mark) {
    return lines.stream().filter(line -> has(line, mark)).map(Entry::text).toList();
  }

  public Optional<Difference> intended() {
    return others.entrySet().stream().filter(other -> other.getKey().startsWith(DIFFERS)).findFirst()
        .map(other -> new Difference(other.getKey().substring(DIFFERS.length()), other.getValue()));
  }

  public Entry withAnswers(List<String> usual, Map<String, List<String>> labelled) {
    return new Entry(place, remarks, command, repeats, input, notes, usual, labelled);
  }

  List<String> lines() {
    var lines = new ArrayList<>(remarks);
    lines.add((repeats ? REPEATED : ONCE) + command);
    notes.forEach(note -> lines.add(NOTE + note));
    input.forEach(line -> lines.add((INPUT + line).stripTrailing()));
    lines.addAll(answer);
    others.forEach((label, other) -> {
      lines.add(LABEL + label);
      lines.addAll(other);
    });
    return lines;
  }
}
