package dev.keelson.orchestrator.table;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The subset of JSONPath that columns use: {@code .spec.a}, {@code ['a.b']}, {@code ..a}, {@code [0]}, {@code [*]},
 * {@code [-2:]}, and filters such as {@code [?(@.type=="Ready")]}. Unsupported expressions find nothing.
 */
final class JsonPath {
  /** Real paths are short; a longer one is not parsed. */
  private static final int CHARACTERS_MAX = 1_000;

  /** Each {@code ..} multiplies the matches, and only the first is shown. */
  private static final int MATCHES_MAX = 10_000;

  private static final Pattern SLICE = Pattern.compile("(-?\\d{1,9})?:(-?\\d{1,9})?");
  private static final Pattern FILTER = Pattern.compile("\\?\\(\\s*@([^!<>=]*)(?:([!<>=]=|[<>])(.*))?\\)");

  private sealed interface Step {
    record Name(String name) implements Step {}

    record Index(int index) implements Step {}

    record All() implements Step {}

    /** A negative bound counts from the end. */
    record Slice(int from, int to) implements Step {}

    /** The value and all objects and lists within it. */
    record Descendants() implements Step {}

    /** A filter that compares each item's field with the value. Without an operator, the field must exist. */
    record Where(JsonPath field, String operator, String value) implements Step {}
  }

  private final List<Step> steps;

  private JsonPath(List<Step> steps) {
    this.steps = steps;
  }

  static JsonPath parse(String text) {
    var steps = new ArrayList<Step>();
    var rest = text.length() > CHARACTERS_MAX ? "" : unwrapped(text.strip());
    while (!rest.isEmpty()) {
      if (rest.startsWith("..")) {
        steps.add(new Step.Descendants());
        rest = rest.substring(rest.startsWith("..[") ? 2 : 1);
      }
      var end = rest.startsWith("[") ? bracketEnd(rest) : nameEnd(rest);
      var step = rest.substring(0, end);
      steps.add(step.startsWith("[") ? bracket(step.substring(1, Math.max(end - 1, 1)).strip()) : name(step));
      rest = rest.substring(end);
    }
    return new JsonPath(steps);
  }

  private static String unwrapped(String text) {
    return text.startsWith("{") && text.endsWith("}") ? text.substring(1, text.length() - 1) : text;
  }

  private static int nameEnd(String rest) {
    var at = rest.startsWith(".") ? 1 : 0;
    while (at < rest.length() && rest.charAt(at) != '[' && rest.charAt(at) != '.') {
      at += rest.charAt(at) == '\\' ? 2 : 1;
    }
    return Math.min(Math.max(at, 1), rest.length());
  }

  /** Returns the index after the bracket that closes the first one, ignoring brackets in quotes. */
  private static int bracketEnd(String rest) {
    var quote = '\0';
    int depth = 1;
    for (var i = 1; i < rest.length(); i++) {
      var c = rest.charAt(i);
      if (quote != '\0') {
        quote = c == quote ? '\0' : quote;
      } else if (c == '\'' || c == '"') {
        quote = c;
      } else if (c == '[') {
        depth++;
      } else if (c == ']' && --depth == 0) {
        return i + 1;
      }
    }
    return rest.length();
  }

  private static Step name(String text) {
    var name = (text.startsWith(".") ? text.substring(1) : text).replace("\\", "");
    return name.equals("*") ? new Step.All() : new Step.Name(name);
  }

  private static Step bracket(String inside) {
    if (inside.equals("*")) {
      return new Step.All();
    }
    var filter = FILTER.matcher(inside);
    if (filter.matches()) {
      return new Step.Where(parse(filter.group(1)), requireNonNullElse(filter.group(2), ""),
          unquoted(requireNonNullElse(filter.group(3), "").strip()));
    }
    var slice = SLICE.matcher(inside);
    if (slice.matches()) {
      return new Step.Slice(slice.group(1) == null ? 0 : Integer.parseInt(slice.group(1)),
          slice.group(2) == null ? Integer.MAX_VALUE : Integer.parseInt(slice.group(2)));
    }
    try {
      return new Step.Index(Integer.parseInt(inside));
    } catch (NumberFormatException notAnIndex) {
      return new Step.Name(unquoted(inside));
    }
  }

  private static String unquoted(String text) {
    var quoted = text.length() > 1 && (text.charAt(0) == '\'' || text.charAt(0) == '"')
        && text.charAt(text.length() - 1) == text.charAt(0);
    return quoted ? text.substring(1, text.length() - 1) : text;
  }

  /** Returns the matches in document order. */
  List<JsonNode> find(JsonNode object) {
    var found = List.of(object);
    for (var step : steps) {
      var next = new ArrayList<JsonNode>();
      found.forEach(node -> follow(step, node, next));
      found = next;
    }
    return found;
  }

  private static void follow(Step step, JsonNode node, List<JsonNode> next) {
    switch (step) {
      case Step.Name(var name) -> addIfPresent(node.path(name), next);
      case Step.Index(var index) -> addIfPresent(node.path(index < 0 ? node.size() + index : index), next);
      case Step.All _ -> node.forEach(next::add);
      case Step.Slice(var from, var to) -> IntStream.range(bound(from, node), bound(to, node))
          .forEach(index -> addIfPresent(node.path(index), next));
      case Step.Descendants _ -> addDescendants(node, next);
      case Step.Where where -> node.valueStream().filter(item -> matchesFilter(where, item)).forEach(next::add);
    }
  }

  private static int bound(int index, JsonNode list) {
    return Math.clamp(index < 0 ? list.size() + index : index, 0, list.size());
  }

  private static void addDescendants(JsonNode node, List<JsonNode> next) {
    if (node.isContainerNode() && next.size() < MATCHES_MAX) {
      next.add(node);
      node.forEach(inner -> addDescendants(inner, next));
    }
  }

  private static boolean matchesFilter(Step.Where where, JsonNode item) {
    var found = where.field().find(item);
    if (found.isEmpty()) {
      return false;
    }
    int order = compare(found.getFirst(), where.value());
    return switch (where.operator()) {
      case "==" -> order == 0;
      case "!=" -> order != 0;
      case "<" -> order < 0;
      case "<=" -> order <= 0;
      case ">" -> order > 0;
      case ">=" -> order >= 0;
      default -> true;
    };
  }

  private static int compare(JsonNode field, String value) {
    return field.isNumber() && value.matches("-?\\d+(\\.\\d+)?")
        ? field.decimalValue().compareTo(new BigDecimal(value)) : field.asText().compareTo(value);
  }

  private static void addIfPresent(JsonNode node, List<JsonNode> next) {
    if (!node.isMissingNode()) {
      next.add(node);
    }
  }
}
