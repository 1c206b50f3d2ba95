package dev.keelson.commands.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.codec.encode.YamlText;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats versions for a terminal. Users choose names and values, so control characters are escaped. */
public final class HistoryText {
  private static final List<String> HEAD = List.of("REVISION", "TIME", "CHANGE", "USER", "MANAGER");
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069&&[^\t\n]]");
  private static final int CONTEXT_LINES = 3;
  private static final int COLUMN_GAP = 3;

  private HistoryText() {}

  static List<String> table(List<JsonNode> versions) {
    return aligned(HEAD, versions.stream().map(HistoryText::cells));
  }

  static List<String> tableWithObjects(List<JsonNode> changes) {
    return aligned(List.of("REVISION", "TIME", "OBJECT", "CHANGE", "USER"), changes.stream().map(version -> List.of(
        cell(version, "revision"), cell(version, "time"), object(version), change(version),
        cell(version, "user") + cause(version.path("cause")))));
  }

  private static String cause(JsonNode cause) {
    return cause.isMissingNode() ? "" : " (" + cell(cause, "user") + " deleted " + object(cause) + ")";
  }

  /** Formats an object's kind and name as kubectl prints them and as this command accepts them. */
  static String object(JsonNode reference) {
    var group = reference.path("group").asText().isEmpty() ? "" : "." + cell(reference, "group");
    return cell(reference, "kind").toLowerCase(Locale.ROOT) + group + "/" + cell(reference, "name");
  }

  private static List<String> aligned(List<String> head, Stream<List<String>> body) {
    var rows = Stream.concat(Stream.of(head), body).toList();
    var format = IntStream.range(0, head.size())
        .map(column -> rows.stream().mapToInt(row -> row.get(column).length()).max().orElseThrow() + COLUMN_GAP)
        .mapToObj(width -> "%-" + width + "s").collect(Collectors.joining());
    return rows.stream().map(row -> format.formatted(row.toArray()).stripTrailing()).toList();
  }

  static String title(JsonNode version) {
    return "revision " + cell(version, "revision") + ": " + (version.has("user")
        ? change(version) + " by " + cell(version, "user") + " at " + cell(version, "time") : "not recorded");
  }

  static List<String> yaml(JsonNode object) {
    return printable(new String(YamlText.of(object), UTF_8)).lines().toList();
  }

  /** Escapes control characters, except line breaks and tabs. */
  static String printable(String text) {
    return CONTROL.matcher(text).replaceAll(found -> "\\\\x%02x".formatted((int) found.group().charAt(0)));
  }

  public static String line(String text) {
    return printable(text).replace("\n", "\\n");
  }

  /**
   * Returns a unified diff; an empty side means that the object does not exist. A version includes later status updates
   * that its author did not write, so the status is compared only if nothing else differs.
   */
  static List<String> diff(Optional<ObjectNode> before, Optional<ObjectNode> after) {
    return diff(label(before), before, label(after), after);
  }

  static List<String> diff(String from, Optional<ObjectNode> before, String to, Optional<ObjectNode> after) {
    boolean withStatus = lines(before, false).equals(lines(after, false));
    var old = lines(before, withStatus);
    var patch = DiffUtils.diff(old, lines(after, withStatus));
    return UnifiedDiffUtils.generateUnifiedDiff(from, to, old, patch, CONTEXT_LINES);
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

  static String cell(JsonNode version, String field) {
    var quoted = GoQuote.quote(version.path(field).asText("-"));
    return quoted.substring(1, quoted.length() - 1);
  }
}
