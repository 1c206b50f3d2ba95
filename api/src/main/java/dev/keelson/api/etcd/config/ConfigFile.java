package dev.keelson.api.etcd.config;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLAnchorReplayingFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.keelson.base.GoQuote;
import dev.keelson.base.TextFile;
import dev.keelson.base.Typography;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads etcd's YAML configuration file: flag names as keys, and sections for TLS, discovery and sockets. */
final class ConfigFile {
  /** Maps each section to the prefix that turns its keys into flag names. */
  private static final Map<String, String> SECTIONS = Map.of(
      "client-transport-security", "",
      "peer-transport-security", "peer-",
      "discovery-config", "discovery-",
      "socket-options", "socket-");

  /** Section keys whose flag has a different name. */
  private static final Map<String, String> KEY_ALIASES = Map.of(
      "peer-allowed-cn", "peer-cert-allowed-cn",
      "peer-allowed-cns", "peer-cert-allowed-cn",
      "peer-allowed-hostname", "peer-cert-allowed-hostname",
      "peer-allowed-hostnames", "peer-cert-allowed-hostname",
      "allowed-hostname", "client-cert-allowed-hostname",
      "allowed-hostnames", "client-cert-allowed-hostname",
      "crl-file", "client-crl-file");

  private static final String NANOSECONDS = "ns";
  private static final Pattern PARSER_LINE = Pattern.compile("(?m)^ in '.*', line (\\d+)");
  private static final Pattern NAMED_KEY = Pattern.compile("\"([a-z0-9-]+)\" in the configuration file");

  private final TextFile file;
  private final Map<String, String> values = new LinkedHashMap<>();
  private final Map<String, Integer> lineByFlag = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();
  /** Valid YAML that cannot be what was meant, such as a path in typographic quotes. */
  private final List<String> mistakes = new ArrayList<>();

  private ConfigFile(TextFile file) {
    this.file = file;
  }

  static ConfigFile read(Path path) throws ConfigException {
    ConfigFile config;
    try {
      config = new ConfigFile(TextFile.read(path));
      config.parse();
    } catch (IOException invalid) {
      throw new ConfigException(invalid.getMessage() + ". Check --config-file.");
    }
    // etcd accepts such a file, so a member that has run with it must start again.
    if (!config.mistakes.isEmpty() && !hasContent(MemberSettings.dataDirectory(config.values()))) {
      throw new ConfigException(config.mistakes.getFirst() + ". Check --config-file.");
    }
    config.warnings.addAll(config.mistakes);
    return config;
  }

  private static boolean hasContent(Path directory) {
    try (var entries = Files.list(directory)) {
      return entries.findAny().isPresent();
    } catch (IOException _) {
      return false;
    }
  }

  FlagValues values() {
    return new FlagValues(values, GivenFlags.Source.FILE);
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Adds the file, and the line of the key that the error names. */
  ConfigException locate(ConfigException invalid) {
    var message = String.valueOf(invalid.getMessage());
    var key = NAMED_KEY.matcher(message);
    int line = key.find() ? lineByFlag.getOrDefault(key.group(1), 0) : 0;
    return new ConfigException(invalid.exitCode(), file.location(line) + ": " + message);
  }

  private void parse() throws IOException {
    // JSON is YAML, except that it may be indented with tabs.
    var text = file.text().stripLeading().startsWith("{") ? file.text().replace('\t', ' ') : file.text();
    try (var parser = new YAMLMapper(new YAMLAnchorReplayingFactory()).createParser(new StringReader(text))) {
      var first = parser.nextToken();
      if (first == JsonToken.START_OBJECT) {
        readMap(parser, null);
        warnOfFurtherDocuments(parser);
      } else if (first != null && first != JsonToken.VALUE_NULL && !parser.getText().isEmpty()) {
        throw file.error(file.firstLine(), "expected settings of the form \"name: value\", one on each line");
      }
    } catch (JsonProcessingException invalid) {
      throw syntaxError(invalid);
    }
    if (values.isEmpty()) {
      warnings.add(file.name() + " contains no settings; all have their default values");
    }
  }

  private void warnOfFurtherDocuments(JsonParser parser) throws IOException {
    try {
      if (parser.nextToken() == null || parser.currentToken() == JsonToken.VALUE_NULL || parser.getText().isEmpty()) {
        return;
      }
    } catch (JsonProcessingException _) {
      // etcd ignores further documents too.
    }
    warnings.add(file.location(parser.currentTokenLocation().getLineNr()) + ": only the first YAML document is read");
  }

  /** The parser's message quotes the file in indented lines, for the start of a construct and for the error. */
  private IOException syntaxError(JsonProcessingException invalid) {
    var message = invalid.getOriginalMessage();
    var lines = PARSER_LINE.matcher(message).results().map(found -> Integer.valueOf(found.group(1))).toList();
    int line = lines.isEmpty() ? invalid.getLocation() == null ? 0 : invalid.getLocation().getLineNr()
        : message.startsWith("while scanning") ? lines.getFirst() : lines.getLast();
    return file.error(line, "invalid YAML: " + message.lines()
        .filter(part -> !part.isEmpty() && !part.startsWith(" ")).collect(Collectors.joining(", ")));
  }

  /** Reads the top level, or a block with the prefix of its keys. */
  private void readMap(JsonParser parser, @Nullable String prefix) throws IOException {
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      int line = parser.currentTokenLocation().getLineNr();
      var key = parser.currentName();
      var name = (prefix == null ? "" : prefix) + key.toLowerCase(Locale.ROOT); // as Go matches the keys of JSON
      parser.nextToken();
      var block = prefix == null ? SECTIONS.get(name) : null;
      if (block != null && parser.currentToken() == JsonToken.START_OBJECT) {
        readMap(parser, block);
        continue;
      }
      JsonNode node = parser.readValueAsTree();
      var flag = Flags.named(prefix == null ? name : KEY_ALIASES.getOrDefault(name, name));
      if (block != null && (!node.isEmpty() || !node.asText("").isEmpty())) {
        throw file.error(line, "\"" + key + "\" must be followed by indented settings, not by a value");
      } else if (flag.isPresent()) {
        put(flag.get(), node, line);
      } else if (block == null) {
        reportUnknownKey(key, line);
      }
    }
  }

  /** etcd ignores unknown keys, and a file for another version of it may have some. */
  private void reportUnknownKey(String key, int line) {
    var problem = Typography.problem(key);
    var text = file.location(line) + ": unknown setting " + GoQuote.quote(key);
    if (problem.isPresent()) {
      mistakes.add(text + ", which has " + problem.get());
      return;
    }
    var similar = Flags.named(key.replaceFirst("^-+", "").replace('_', '-').toLowerCase(Locale.ROOT));
    warnings.add(text + " is ignored" + similar.map(flag -> "; did you mean \"" + flag.name() + "\"?").orElse(""));
  }

  private void put(Flag flag, JsonNode node, int line) throws IOException {
    if (node.isObject() && !node.isEmpty()) {
      throw file.error(line, "\"" + flag.name() + "\" must have a value, not indented settings");
    }
    String text = text(flag, node);
    if (text.isEmpty()) {
      return;
    }
    if (values.put(flag.name(), text) != null) {
      warnings.add(file.location(line) + ": \"" + flag.name() + "\" is set again; this value replaces the earlier one");
    }
    lineByFlag.put(flag.name(), line);
    // Inside a value, such characters may be part of a path.
    Typography.problem(text.charAt(0)).or(() -> Typography.problem(text.charAt(text.length() - 1))).ifPresent(
        problem -> mistakes.add(file.location(line) + ": the value of \"" + flag.name() + "\" has " + problem));
  }

  private static String text(Flag flag, JsonNode node) {
    if (node.isArray()) {
      var joined = new StringJoiner(",");
      node.forEach(element -> joined.add(element.asText()));
      return joined.toString();
    }
    if (node.isNull()) {
      return "";
    }
    if (flag.kind() == Flag.Kind.BOOL) {
      return switch (node.asText().toLowerCase(Locale.ROOT)) { // YAML 1.1, which etcd reads
        case "yes", "y", "on" -> "true";
        case "no", "n", "off" -> "false";
        default -> node.asText();
      };
    }
    boolean bare = flag.kind() == Flag.Kind.DURATION && node.isIntegralNumber();
    return bare ? node.asText() + NANOSECONDS : node.asText();
  }
}
