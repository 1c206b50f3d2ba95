package dev.keelson.acceptance.kube;

import dev.keelson.acceptance.transcript.Entry;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Answers that depend on the version of kubectl: {@code @ 1.27 1.28} begins one that only those print. */
final class Versions {
  private Versions() {}

  static String expected(Entry entry, Tool tool) {
    return String.join("\n", entry.others().entrySet().stream()
        .filter(other -> List.of(other.getKey().split(" ", -1)).contains(tool.version().orElse(tool.label())))
        .findFirst().map(Map.Entry::getValue).orElse(entry.answer()));
  }

  /** A kubectl of unknown version may print the answer of any. */
  static boolean allows(Entry entry, Tool tool, String printed) {
    var lines = printed.lines().toList();
    return expected(entry, tool).equals(printed)
        || (tool.version().isEmpty() && (entry.answer().equals(lines) || entry.others().containsValue(lines)));
  }

  /** With what each tool has printed. What most print needs no label. */
  static Entry recorded(Entry entry, Map<Tool, String> printed) {
    var labels = new LinkedHashMap<String, TreeSet<String>>();
    printed.forEach((tool, output) -> labels.computeIfAbsent(output, _ -> new TreeSet<>()).add(tool.label()));
    var outputs = labels.entrySet().stream()
        .sorted(Comparator.comparingInt(output -> -output.getValue().size())).toList();
    var others = new LinkedHashMap<String, List<String>>();
    outputs.stream().skip(1)
        .forEach(output -> others.put(String.join(" ", output.getValue()), output.getKey().lines().toList()));
    return entry.withAnswers(outputs.getFirst().getKey().lines().toList(), others);
  }
}
