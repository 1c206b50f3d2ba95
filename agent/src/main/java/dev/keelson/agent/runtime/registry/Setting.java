package dev.keelson.agent.runtime.registry;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.keelson.base.Spelling;
import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.codec.SettingsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A value in a YAML file that knows its line. Errors never quote values, which may be secrets. */
final class Setting {
  private final Source source;
  private final JsonPointer path;
  private final String key;
  private final JsonNode value;

  /** @param texts scalars as they were typed: YAML reads the password {@code 0123} as the number 83 */
  private record Source(TextFile file, Map<JsonPointer, Integer> lines, Map<JsonPointer, String> texts) {}

  private Setting(Source source, JsonPointer path, String key, JsonNode value) {
    this.source = source;
    this.path = path;
    this.key = key;
    this.value = value;
  }

  /** Reads a file's root value, which is absent if the file has only comments. */
  static Setting read(Path file) throws IOException {
    var settings = SettingsFile.read(file);
    var source = new Source(settings.source(), new HashMap<>(), new HashMap<>());
    if (settings.source().firstLine() == 0) {
      return new Setting(source, JsonPointer.empty(), "", MissingNode.getInstance());
    }
    var root = settings.plainObject();
    locate(source);
    return new Setting(source, JsonPointer.empty(), "", root);
  }

  private static void locate(Source source) throws IOException {
    var text = source.file().text();
    boolean ended = false;
    // JSON may be indented with tabs.
    try (var parser = new YAMLMapper().createParser(text.strip().startsWith("{") ? text.replace('\t', ' ') : text)) {
      for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
        int line = parser.currentTokenLocation().getLineNr();
        var path = parser.getParsingContext().pathAsPointer();
        if (ended && token.isStructStart()) {
          throw source.file().error(line, "a second YAML document would be ignored; merge it into the first");
        }
        if (token == JsonToken.FIELD_NAME && source.lines().containsKey(path)) {
          throw source.file().error(line, "\"" + parser.getText() + "\" is given twice; merge the two entries");
        }
        source.lines().putIfAbsent(path, line);
        if (token.isNumeric() || token.isBoolean()) {
          source.texts().put(path, parser.getText());
        }
        ended |= token.isStructEnd() && parser.getParsingContext().inRoot();
      }
    }
  }

  String key() {
    return key;
  }

  boolean isPresent() {
    return !value.isMissingNode() && !value.isNull();
  }

  Setting get(String name) {
    return new Setting(source, path.appendProperty(name), name, value.path(name));
  }

  List<Setting> members() throws IOException {
    if (isPresent() && !value.isObject()) {
      throw error("\"" + key + "\" must be followed by indented lines of the form \"key: value\"");
    }
    return value.propertyStream().map(member -> get(member.getKey())).toList();
  }

  void allowOnly(String... keys) throws IOException {
    for (var member : members()) {
      if (!List.of(keys).contains(member.key)) {
        // In "{password:secret}", without the space, the secret is part of the key.
        throw member.error("unknown key \"" + member.key.replaceFirst("(?s)[:= ].*", "...") + "\"; "
            + Spelling.nearest(member.key, List.of(keys)).map(near -> "did you mean \"" + near + "\"?")
                .orElse("check its indentation, or use one of: " + String.join(", ", keys)));
      }
    }
  }

  List<Setting> items() throws IOException {
    if (isPresent() && !value.isArray()) {
      throw error("\"" + key + "\" must be a list; put each value on its own line after \"- \"");
    }
    return IntStream.range(0, value.size())
        .mapToObj(i -> new Setting(source, path.appendIndex(i), key, value.get(i))).toList();
  }

  /** Returns an empty string if the value is absent. */
  String text() throws IOException {
    if (!isPresent() || value.isTextual()) {
      return value.asText("");
    }
    var typed = source.texts().get(path);
    if (typed == null) {
      throw error("\"" + key + "\" must be a string; put its value in quotes");
    }
    return typed;
  }

  boolean isTrue() throws IOException {
    if (isPresent() && !value.isBoolean()) {
      throw error("\"" + key + "\" must be true or false, without quotes");
    }
    return value.asBoolean(false);
  }

  /** Returns an error at the line of this value, or of the nearest enclosing one. */
  IOException error(String cause) {
    var at = path;
    while (at != null && !source.lines().containsKey(at)) {
      at = at.head();
    }
    return source.file().error(source.lines().getOrDefault(at, 0), cause);
  }
}
