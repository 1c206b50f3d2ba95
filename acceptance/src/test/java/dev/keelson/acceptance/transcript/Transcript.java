package dev.keelson.acceptance.transcript;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A file of commands and their answers.
 *
 * <pre>
 * == a title, which begins a section
 * # a remark
 * $ a command
 * &lt; a line of its standard input
 * % a note on how it is run
 * what it prints
 * &#64; a label, such as a version or a reason
 * what it prints in that case
 *
 * ~ a command that is repeated until it prints what follows
 * </pre>
 *
 * <p>Only commands have to be there. Titles, remarks and empty lines stand directly above a command; anywhere else they
 * are part of an answer.
 */
public record Transcript(Path file, List<Entry> entries) {
  private static final String TITLE = "== ";

  /** Commands that build on each other. */
  public record Section(String title, List<Entry> entries) {}

  public static Transcript read(Path file) {
    List<String> lines;
    try {
      lines = Files.readAllLines(file);
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot read " + file, failed);
    }
    var commands = IntStream.range(0, lines.size()).filter(i -> Entry.isCommand(lines.get(i))).toArray();
    if (commands.length == 0 || above(lines, commands[0]) > 0) {
      throw new IllegalStateException(file + " does not begin with a command, nor with remarks above one");
    }
    var entries = new ArrayList<Entry>();
    for (int i = 0; i < commands.length; i++) {
      int at = commands[i];
      int end = i + 1 < commands.length ? above(lines, commands[i + 1]) : lines.size();
      entries.add(Entry.read(file.getFileName() + ":" + (at + 1), lines.subList(above(lines, at), at),
          lines.get(at), lines.subList(at + 1, end)));
    }
    return new Transcript(file, List.copyOf(entries));
  }

  /** Where the lines begin that stand above this command. */
  private static int above(List<String> lines, int command) {
    int first = command;
    while (first > 0 && lines.get(first - 1).matches("|#( .*)?|" + TITLE + ".*")) {
      first--;
    }
    return first;
  }

  public List<Section> sections() {
    var sections = new ArrayList<Section>();
    for (var entry : entries) {
      entry.remarks().stream().filter(line -> line.startsWith(TITLE))
          .forEach(line -> sections.add(new Section(line.substring(TITLE.length()), new ArrayList<>())));
      if (sections.isEmpty()) {
        throw new IllegalStateException(entry.place() + ": no '" + TITLE + "title' above the first command");
      }
      sections.getLast().entries().add(entry);
    }
    return sections;
  }

  public void write() {
    try {
      Files.write(file, entries.stream().flatMap(entry -> entry.lines().stream()).toList());
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot write " + file, failed);
    }
  }
}
