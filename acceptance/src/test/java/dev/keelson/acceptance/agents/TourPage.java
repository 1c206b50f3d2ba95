package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.transcript.Entry;
import dev.keelson.acceptance.transcript.Transcript.Section;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads the {@code console} blocks of the tour as a transcript. Their outputs have the placeholders of
 * {@link ExpectedOutput}, and {@code <ip>} for an IPv4 address.
 */
final class TourPage {
  static final Path FILE = Path.of("..", "docs", "start", "tour.md");

  private static final String PROMPT = "$ ";
  private static final String FENCE = "```";
  private static final String END = "END";

  /** These commands only read, so they are repeated as a reader would. Any other must be right the first time. */
  private static final Pattern QUERY = Pattern.compile("(sudo )?(kubectl get|curl|sample$|keelson (why|ssh))");

  private TourPage() {}

  /** Returns a single section, because each command depends on the earlier ones. */
  static Section parse(List<String> lines) {
    var entries = new ArrayList<Entry>();
    boolean inConsole = false;
    for (int i = 0; i < lines.size(); i++) {
      var line = lines.get(i);
      if (line.startsWith(FENCE)) {
        inConsole = line.equals(FENCE + "console");
      } else if (inConsole && line.startsWith(PROMPT)) {
        var below = lines.stream().skip(i + 1L).takeWhile(next -> !next.startsWith(PROMPT) && !next.startsWith(FENCE));
        entries.add(entry(FILE.getFileName() + ":" + (i + 1), line.substring(PROMPT.length()), below.toList()));
      }
    }
    assertFalse(entries.isEmpty(), "the page has no commands");
    return new Section("the tour", List.copyOf(entries));
  }

  private static Entry entry(String place, String command, List<String> below) {
    boolean hasInput = command.endsWith("<<'" + END + "'");
    assertTrue(!hasInput || below.contains(END), place + ": the here-document has no " + END);
    int inputLines = hasInput ? below.indexOf(END) + 1 : 0;
    var typed = hasInput ? command + "\n" + String.join("\n", below.subList(0, inputLines)) : command;
    var notes = command.startsWith("etcdctl watch ") ? List.of(TutorialPlayer.INTERRUPTED) : List.<String>of();
    var output = below.stream().skip(inputLines).map(line -> line.replace("<ip>", "<n>.<n>.<n>.<n>")).toList();
    // The cluster of a test has other ports.
    return new Entry(place, List.of(), typed.replace("127.0.0.1:2379", "$ETCDCTL_ENDPOINTS"),
        QUERY.matcher(command).lookingAt(), List.of(), notes, output, Map.of());
  }
}
