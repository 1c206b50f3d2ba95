package dev.keelson.acceptance.agents;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a command of a tutorial must print. The lines must appear in this order, with any others between them; no lines
 * mean no output. In a line, {@code ...} is any text and {@code <n>} a number, and the amount of white space does not
 * matter. A last line {@code exit N} gives an exit code other than 0.
 */
record ExpectedOutput(List<Pattern> lines, int exit) {
  private static final Pattern TERMINAL_CONTROL = Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]|\\e[()=>]B?");

  static ExpectedOutput of(List<String> answer) {
    boolean hasExit = !answer.isEmpty() && answer.getLast().matches("exit \\d+");
    return new ExpectedOutput(
        answer.stream().limit(answer.size() - (hasExit ? 1 : 0)).map(ExpectedOutput::pattern).toList(),
        hasExit ? Integer.parseInt(answer.getLast().substring("exit ".length())) : 0);
  }

  private static Pattern pattern(String line) {
    return Pattern.compile(Arrays.stream(collapse(line).splitWithDelimiters("\\.\\.\\.|<n>", -1))
        .map(part -> switch (part) {
          case "..." -> ".*";
          case "<n>" -> "\\d+";
          default -> Pattern.quote(part);
        }).collect(Collectors.joining()));
  }

  private static String collapse(String line) {
    return line.strip().replaceAll("\\s+", " ");
  }

  boolean isIn(String output) {
    var text = TERMINAL_CONTROL.matcher(output).replaceAll(" ");
    int found = 0;
    for (var line : text.split("\\R", -1)) {
      found += found < lines.size() && lines.get(found).matcher(collapse(line)).matches() ? 1 : 0;
    }
    return lines.isEmpty() ? text.isBlank() : found == lines.size();
  }
}
