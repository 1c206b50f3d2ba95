package dev.keelson.acceptance.agents;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A command on the page of an example, and the output that the page shows for it.
 *
 * @param output empty if the command only has to succeed; {@code N} is a number above zero, {@code ...} is any text
 *     within a line
 */
record ExampleStep(String command, String output) {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```console\n(.*?)^```");
  private static final String PLACEHOLDER = "\\bN\\b|\\.\\.\\.";

  static List<ExampleStep> in(String page) {
    var steps = BLOCK.matcher(page).results().flatMap(block -> Stream.of(block.group(1).split("(?m)^\\$ ", -1)).skip(1))
        .map(step -> step.split("\n", 2)).map(parts -> new ExampleStep(parts[0], parts[1].strip())).toList();
    assertFalse(steps.stream().allMatch(step -> step.output.isEmpty()), "the page shows no output to check");
    return steps;
  }

  /** The width of columns does not count. */
  boolean matches(String printed) {
    return normalized(printed).matches(Stream.of(normalized(output).splitWithDelimiters(PLACEHOLDER, -1))
        .map(part -> switch (part) {
          case "N" -> "[1-9][0-9]*";
          case "..." -> ".*";
          default -> Pattern.quote(part);
        }).collect(joining()));
  }

  private static String normalized(String text) {
    return text.strip().lines().map(line -> line.strip().replaceAll(" +", " ")).collect(joining("\n"));
  }
}
