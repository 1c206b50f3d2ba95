package dev.keelson.setup.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.operations.status.StatusSection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a report on one screen. */
final class ReportText {
  private static final int NODE_ROWS_MAX = 8;
  private static final int PROBLEMS_MAX = 8;
  private static final String UNKNOWN = "-";

  private ReportText() {}

  static String of(JsonNode report) {
    var problems = report.path("problems");
    var text = new StringBuilder(
        (report.has("servers") ? "Node: " : "Cluster: ") + report.path("health").asText() + "\n");
    problems.valueStream().limit(PROBLEMS_MAX).forEach(each -> text.append("  - ").append(each.asText()).append('\n'));
    if (problems.size() > PROBLEMS_MAX) {
      text.append("  - ").append(problems.size() - PROBLEMS_MAX).append(" more problems; -o json lists all.\n");
    }
    text.append(table(List.of("MEMBER", "ROLE", "STATE", "ADDRESS", "LAG", "STORE", "VERSION"),
        report.path("members").valueStream(), member -> List.of(cell(member, "name"), cell(member, "role"),
            cell(member, "state"), cell(member, "address"), cell(member, "lag"), size(member.path("dbSizeBytes")),
            cell(member, "version"))));
    text.append(table(List.of("SERVER", "STATE"), report.path("servers").valueStream(),
        server -> List.of(cell(server, "url"), cell(server, "state"))));
    // Those that need attention come first, so they are shown even among hundreds.
    text.append(table(List.of("NODE", "STATUS", "ADDRESS", "VERSION"), report.path("nodes").valueStream()
            .sorted(Comparator.comparing((JsonNode node) -> node.path("ready").asBoolean())
                .thenComparing(node -> cell(node, "status").equals("Ready"))).limit(NODE_ROWS_MAX),
        node -> List.of(cell(node, "name"), cell(node, "status"), cell(node, "address"), cell(node, "version"))));
    if (report.path("nodes").size() > NODE_ROWS_MAX) {
      text.append("... and ").append(report.path("nodes").size() - NODE_ROWS_MAX).append(" more\n");
    }
    return text + summary(report);
  }

  private static String summary(JsonNode report) {
    var text = new StringBuilder();
    boolean answered = !report.path("members").isEmpty();
    if (answered) {
      text.append("Nodes:         ").append(nodes(report.path("nodes"))).append('\n');
    }
    var certificates = report.path("certificates");
    certificates.valueStream().min(Comparator.comparing(each -> cell(each, "expires"))).ifPresent(first ->
        text.append("Certificates:  the first of %d expires on %s, in %s days (%s of %s)\n".formatted(
            certificates.size(), cell(first, "expires").replaceFirst("T.*", ""), cell(first, "daysLeft"),
            cell(first, "name"), cell(first, "owner"))));
    if (answered) {
      text.append("Alarms:        ").append(report.path("alarms").isEmpty() ? "none" : report.path("alarms")
          .valueStream().map(alarm -> cell(alarm, "type") + " on " + cell(alarm, "member"))
          .collect(Collectors.joining(", "))).append('\n');
    }
    StatusSection.all().forEach(topic -> topic.summary(report)
        .ifPresent(line -> text.append("%-15s%s\n".formatted(topic.label() + ":", line))));
    if (report.has("servers")) {
      text.append("This machine is not a server; \"keelson status\" on a server shows the whole cluster.\n");
    }
    return text.isEmpty() ? "" : "\n" + text;
  }

  private static String nodes(JsonNode nodes) {
    var versions = nodes.valueStream()
        .collect(Collectors.groupingBy(node -> cell(node, "version"), TreeMap::new, Collectors.counting()));
    return nodes.isEmpty() ? "none"
        : nodes.valueStream().filter(node -> node.path("ready").asBoolean()).count() + " of " + nodes.size() + " Ready"
            + (versions.size() == 1 ? "" : versions.entrySet().stream()
                .map(each -> each.getValue() + " with " + each.getKey()).collect(Collectors.joining(", ", "; ", "")));
  }

  private static String cell(JsonNode row, String field) {
    var text = row.path(field).asText(UNKNOWN);
    return text.isEmpty() ? UNKNOWN : text;
  }

  private static String size(JsonNode bytes) {
    return bytes.isNumber() ? String.format(Locale.ROOT, "%.1f MiB", bytes.asLong() / (double) (1 << 20)) : UNKNOWN;
  }

  /** Formats a table, or returns "" if there are no items. */
  private static String table(List<String> header, Stream<JsonNode> items, Function<JsonNode, List<String>> cells) {
    var rows = items.map(cells).toList();
    return rows.isEmpty() ? "" : "\n" + TextTable.of(header, rows.stream());
  }
}
