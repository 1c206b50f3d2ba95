package dev.keelson.orchestrator.operations.status;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.TreeMap;

/** Reports the files in the servers' manifests directories. A failing file does not make the cluster degraded. */
final class ManifestFindings implements StatusSection {
  private static final int LINES_MAX = 12;

  /** The state of a file. Identical states from several servers are merged into one line. */
  private record Line(String file, String state, String message) {
    static Line of(JsonNode entry) {
      return new Line(entry.path("file").asText(), entry.path("state").asText(), entry.path("message").asText());
    }

    boolean isApplied() {
      return state.equals("applied");
    }
  }

  @Override
  public void check(Report report, ServerView view) {
    for (var member : view.members()) {
      for (var entry : member.report().path("manifests")) {
        if (entry instanceof ObjectNode file) {
          report.list("manifests").addObject().put("server", member.name()).setAll(file);
        }
      }
    }
  }

  @Override
  public String label() {
    return "Manifests";
  }

  @Override
  public Optional<String> summary(JsonNode report) {
    var lines = report.path("manifests").valueStream().collect(
        groupingBy(Line::of, LinkedHashMap::new, mapping(entry -> entry.path("server").asText(), joining(", "))));
    if (lines.isEmpty()) {
      return Optional.empty();
    }
    var counts = lines.keySet().stream().map(line -> new Line(line.file(), line.state(), "")).distinct()
        .collect(groupingBy(Line::state, TreeMap::new, counting()));
    return Optional.of(counts.entrySet().stream().map(each -> each.getValue() + " " + each.getKey())
        .collect(joining(", "))
        + lines.keySet().stream().sorted(Comparator.comparing(Line::isApplied).thenComparing(Line::file))
            .limit(LINES_MAX).map(line -> "\n  " + line.file() + " (" + lines.get(line) + "): "
                + (line.isApplied() ? "" : line.state() + ": ") + line.message()).collect(joining())
        + (lines.size() > LINES_MAX ? "\n  ... and " + (lines.size() - LINES_MAX) + " more; -o json lists all" : ""));
  }
}
