package dev.keelson.orchestrator.config;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.GoDuration;
import dev.keelson.base.Spelling;
import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.codec.SettingsFile;
import dev.keelson.orchestrator.status.FieldError;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A value in a configuration file. An unknown field or a wrong type is an error, because a misspelled rule would
 * otherwise not be enforced. Absent and null values read as empty.
 *
 * @param path such as {@code jwt[0].issuer}; empty for the whole file
 */
public record ConfigNode(JsonNode json, String path) {
  private static final String GROUP = "apiserver.config.k8s.io/";

  /** A mistake in the file; {@link #read} adds the file's name and the line. */
  public static final class Invalid extends RuntimeException {
    public Invalid(FieldError error) {
      super(error.text(), null, false, false);
    }
  }

  /**
   * Checks the kind and version of a file, and passes its content to {@code parser}.
   *
   * @throws IOException that names the file, the line and the first mistake
   */
  public static <T> T read(TextFile source, String kind, List<String> versions, Function<ConfigNode, T> parser)
      throws IOException {
    var file = new SettingsFile(source);
    var root = new ConfigNode(file.strictObject(), "");
    try {
      var _ = root.get("kind").oneOf(List.of(kind));
      var _ = root.get("apiVersion").oneOf(versions.stream().map(version -> GROUP + version).toList());
      return parser.apply(root);
    } catch (Invalid invalid) {
      throw file.error(String.valueOf(invalid.getMessage()));
    }
  }

  public ConfigNode get(String field) {
    return new ConfigNode(json.path(field), path.isEmpty() ? field : path + "." + field);
  }

  /** Returns this object, after checking that it has no other fields. */
  public ConfigNode fields(String... known) {
    expect(json.isObject(), "an object");
    for (var field : json.properties()) {
      if (!List.of(known).contains(field.getKey())) {
        throw get(field.getKey()).forbidden("unknown field; " + Spelling.nearest(field.getKey(), List.of(known))
            .map(near -> "did you mean " + near + "?").orElse("valid fields: " + String.join(", ", known)));
      }
    }
    return this;
  }

  public boolean isPresent() {
    return !json.isMissingNode() && !json.isNull();
  }

  public String text() {
    expect(json.isTextual(), "a string; put it in quotes");
    return json.asText("");
  }

  public String requiredText() {
    if (text().isBlank()) {
      throw required("");
    }
    return text();
  }

  public String oneOf(List<String> values) {
    if (text().isEmpty()) {
      throw required("use " + String.join(" or ", values));
    }
    if (!values.contains(text())) {
      throw new Invalid(FieldError.notSupported(path, text(), values));
    }
    return text();
  }

  public boolean flag(boolean otherwise) {
    expect(json.isBoolean(), "true or false");
    return json.asBoolean(otherwise);
  }

  /** Returns the value as a Go duration; zero if it is absent. */
  public Duration duration() {
    return text().isEmpty() ? Duration.ZERO : GoDuration.tryParse(text()).filter(duration -> !duration.isNegative())
        .orElseThrow(() -> invalid("must be a positive duration, such as 30s or 5m"));
  }

  public List<ConfigNode> items() {
    expect(json.isArray(), "a list");
    return IntStream.range(0, json.size()).mapToObj(i -> new ConfigNode(json.get(i), path + "[" + i + "]")).toList();
  }

  public List<ConfigNode> items(int max) {
    if (items().size() > max) {
      throw new Invalid(FieldError.tooMany(path, json.size(), max));
    }
    return items();
  }

  /** Checks that no two of the strings are equal, except for empty ones. */
  public static void requireDistinct(Stream<ConfigNode> nodes) {
    var seen = new HashSet<String>();
    nodes.filter(node -> !node.text().isEmpty() && !seen.add(node.text())).findFirst().ifPresent(node -> {
      throw new Invalid(FieldError.duplicate(node.path, node.json));
    });
  }

  /** Checks that the value is absent or empty. */
  public void requireUnset(String why) {
    if (isPresent() && !(json.isTextual() && text().isEmpty())) {
      throw forbidden(why);
    }
  }

  /** Creates an error that quotes the value, so it must not be used for secrets. */
  public Invalid invalid(String why) {
    return new Invalid(FieldError.invalid(path, json, why));
  }

  public Invalid required(String why) {
    return new Invalid(FieldError.required(path, why));
  }

  public Invalid forbidden(String why) {
    return new Invalid(FieldError.forbidden(path, why));
  }

  private void expect(boolean hasType, String type) {
    if (isPresent() && !hasType) {
      throw new Invalid(FieldError.invalid(path, "must be " + type));
    }
  }
}
