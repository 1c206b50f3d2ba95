package dev.keelson.dist.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.codec.encode.YamlText;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats versions for a terminal. Users choose names and values, so control characters are escaped. */
final class HistoryText {
  private static final List<String> HEAD = List.of("REVISION", "TIME", "CHANGE", "USER", "MANAGER");
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\t\n]]");
  private static final int CONTEXT_LINES = 3;
  private static final int COLUMN_GAP = 3;

  private HistoryText() {}

  static List<String> table(List<JsonNode> versions) {
    var rows = Stream.concat(Stream.of(HEAD), versions.stream().map(HistoryText::cells)).toList();
    var format = IntStream.range(0, HEAD.size())
        .map(column -> rows.stream().mapToInt(row -> row.get(column).length()).max().orElseThrow() + COLUMN_GAP)
        .mapToObj(width -> "%-" + width + "s").collect(Collectors.joining());
    return rows.stream().map(row -> format.formatted(row.toArray()).stripTrailing()).toList();
  }

  /** One line that introduces the diff of a change. */
  static String title(JsonNode version) {
    return "revision " + cell(version, "revision") + ": " + (version.has("user")
        ? change(version) + " by " + cell(version, "user") + " at " + cell(version, "time") : "not recorded");
  }

  static List<String> yaml(JsonNode object) {
    return CONTROL.matcher(new String(YamlText.of(object), UTF_8))
        .replaceAll(found -> "\\\\x%02x".formatted((int) found.group().charAt(0))).lines().toList();
  }

  /**
   * A unified diff; an absent side is an object that does not exist. A version has the last status that it had, which
   * its author has not written, so the status is compared only if nothing else differs.
   */
  static List<String> diff(Optional<ObjectNode> before, Optional<ObjectNode> after) {
    var withoutStatus = diff(before, after, false);
    return withoutStatus.isEmpty() ? diff(before, after, true) : withoutStatus;
  }

  private static List<String> diff(Optional<ObjectNode> before, Optional<ObjectNode> after, boolean withStatus) {
    var old = lines(before, withStatus);
    var patch = DiffUtils.diff(old, lines(after, withStatus));
    return UnifiedDiffUtils.generateUnifiedDiff(label(before), label(after), old, patch, CONTEXT_LINES);
  }

  private static List<String> lines(Optional<ObjectNode> object, boolean withStatus) {
    return object.map(ObjectNode::deepCopy).map(copy -> {
      ApiObject.of(copy).editMetadata().removeResourceVersion();
      return yaml(withStatus ? copy : copy.without("status"));
    }).orElse(List.of());
  }

  private static String label(Optional<ObjectNode> object) {
    return object.map(found -> "revision " + cell(found.path("metadata"), "resourceVersion")).orElse("/dev/null");
  }

  private static List<String> cells(JsonNode version) {
    return List.of(cell(version, "revision"), version.has("user") ? cell(version, "time") : "-", change(version),
        cell(version, "user"), cell(version, "manager"));
  }

  private static String change(JsonNode version) {
    var operation = cell(version, "operation");
    if (version.has("subresource")) {
      return operation + " (" + cell(version, "subresource") + ")";
    }
    return version.has("terminating") && operation.equals("update") ? "update (terminating)" : operation;
  }

  private static String cell(JsonNode version, String field) {
    var quoted = GoQuote.quote(version.path(field).asText("-"));
    return quoted.substring(1, quoted.length() - 1);
  }
}
