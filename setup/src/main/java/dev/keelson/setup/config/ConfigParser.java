package dev.keelson.setup.config;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLAnchorReplayingFactory;
import dev.keelson.base.GoQuote;
import dev.keelson.base.TextFile;
import dev.keelson.base.Typography;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses one file. It reads tokens instead of a tree, so that lines are known and scalars stay as they are written:
 * 0755, 1.10 and no are texts. Errors never quote a value.
 */
final class ConfigParser {
  private static final Pattern PARSER_LINE = Pattern.compile("(?m)^ in '.*', line (\\d+)");
  private static final int SHOWN_KEY_MAX = 60;

  private final TextFile file;
  private final JsonParser parser;
  private final List<ConfigFile.Entry> entries = new ArrayList<>();
  private final Map<Program, Integer> sectionLines = new EnumMap<>(Program.class);
  private int lastValueLine;

  private ConfigParser(TextFile file, JsonParser parser) {
    this.file = file;
    this.parser = parser;
  }

  /** The message of an IOException has file, line, cause and remedy. */
  static ConfigFile parse(TextFile file) throws IOException {
    // JSON is YAML, except that it may be indented with tabs.
    var text = file.text().stripLeading().startsWith("{") ? file.text().replace('\t', ' ') : file.text();
    var factory = new YAMLAnchorReplayingFactory();
    try (var parser = factory.createParser(new StringReader(text))) {
      return new ConfigParser(file, parser).parseDocument();
    } catch (JsonProcessingException invalid) {
      throw syntaxError(file, invalid);
    }
  }

  /** The parser's message quotes the file in indented lines, for the start of a construct and for the error. */
  private static IOException syntaxError(TextFile file, JsonProcessingException invalid) {
    var message = invalid.getOriginalMessage();
    var lines = PARSER_LINE.matcher(message).results().map(found -> Integer.valueOf(found.group(1))).toList();
    int line = invalid.getLocation() == null ? 0 : invalid.getLocation().getLineNr();
    if (!lines.isEmpty()) {
      line = message.startsWith("while scanning") ? lines.getFirst() : lines.getLast();
    }
    return file.error(line, "invalid YAML: " + message.lines()
        .filter(part -> !part.isEmpty() && !part.startsWith(" ")).collect(Collectors.joining(", ")));
  }

  private ConfigFile parseDocument() throws IOException {
    boolean read = false;
    for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
      if (token == JsonToken.START_OBJECT && !read) {
        parseMap(Optional.empty());
        read = true;
      } else if (!isAbsent()) {
        throw file.error(line(), read ? "a second YAML document: remove the line \"---\" before it"
            : "expected settings of the form \"name: value\", one on each line");
      }
    }
    return new ConfigFile(file, List.copyOf(entries), Map.copyOf(sectionLines));
  }

  /** Whether nothing is written where the current value would be. */
  private boolean isAbsent() throws IOException {
    return parser.currentToken() == JsonToken.VALUE_NULL || (parser.getText().isEmpty()
        && parser.currentTokenLocation().getCharOffset() == parser.currentLocation().getCharOffset());
  }

  private int line() {
    return parser.currentTokenLocation().getLineNr();
  }

  private void parseMap(Optional<Program> section) throws IOException {
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      int line = line();
      int indentation = parser.currentTokenLocation().getColumnNr() - 1;
      var label = parser.currentName();
      var heading = Program.named(label);
      parser.nextToken();
      if (heading.isPresent() && section.isPresent()) {
        throw file.error(line, "the section \"" + label + ":\" is inside another: remove its indentation");
      } else if (heading.isPresent()) {
        parseSection(heading.get(), line);
      } else {
        lastValueLine = line;
        add(setting(section, label, line), line, indentation);
      }
    }
  }

  private void parseSection(Program program, int line) throws IOException {
    var earlier = sectionLines.put(program, line);
    if (earlier != null) {
      throw file.error(line, "the section \"" + program.command() + ":\" is also in line " + earlier
          + ": merge the two");
    }
    if (parser.currentToken() == JsonToken.START_OBJECT) {
      parseMap(Optional.of(program));
    } else if (!isAbsent()) {
      throw file.error(line, "\"" + program.command() + ":\" is a section and takes indented settings, not a value"
          + (program == Program.SERVER ? "; to name the cluster, write \"join: TOKEN@https://SERVER:6443\"" : ""));
    }
  }

  private void add(Setting setting, int line, int indentation) throws IOException {
    for (var earlier : entries) {
      if (earlier.setting().collidesWith(setting)) {
        throw file.error(line, "\"" + setting.label() + "\" is also set in line " + earlier.line()
            + ": remove one of the two");
      }
    }
    entries.add(new ConfigFile.Entry(setting, line, lastValueLine, indentation));
  }

  private Setting setting(Optional<Program> section, String label, int line) throws IOException {
    boolean appends = label.endsWith("+");
    var key = key(section, appends ? label.substring(0, label.length() - 1) : label, line);
    if (appends && !key.form().isList()) {
      throw file.error(line, "\"" + key.name() + "\" takes one value, so nothing can be appended: remove the \"+\"");
    }
    return new Setting(section, key, appends, key.form().isList() ? list(key, line) : List.of(single(key, line)));
  }

  private Key key(Optional<Program> section, String name, int line) throws IOException {
    var anywhere = Keys.find(name);
    if (anywhere.isEmpty()) {
      // A mistyped "join=TOKEN@..." can end up as a key.
      var shown = name.substring(0, Math.min(name.length(), SHOWN_KEY_MAX)).replaceFirst("(?s)[=:@].*", "")
          .replaceAll("[a-z0-9]{6}\\.[a-z0-9]{16}.*", "...");
      throw file.error(line, "unknown key " + GoQuote.quote(shown) + Suggestion.forKey(shown)
          .map(similar -> "; did you mean \"" + similar + "\"?")
          .orElse("; keys are the flags that \"keelson server --help\" and \"keelson agent --help\" list"));
    }
    if (section.isEmpty()) {
      if (Keys.needsSection(name)) {
        throw file.error(line, "the server and the agent each have their own \"" + name
            + "\": indent it under \"server:\" or \"agent:\"");
      }
      return anywhere.get();
    }
    return Keys.find(section.get(), name).orElseThrow(() -> file.error(line, "\"" + name + "\" is not a key of the "
        + section.get().command() + ": move it to the top level or under \""
        + (section.get() == Program.SERVER ? Program.AGENT : Program.SERVER).command() + ":\""));
  }

  private String single(Key key, int line) throws IOException {
    if (isAbsent()) {
      throw file.error(line, "\"" + key.name() + "\" has no value: give one, or remove the line");
    }
    var text = scalar(key, "one value, not a list or indented settings");
    if (key.form() != Key.Form.BOOLEAN) {
      return text;
    }
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "yes", "y", "on", "1" -> "true";
      case "false", "no", "n", "off", "0" -> "false";
      default -> throw file.error(line, "\"" + key.name() + "\" must be true or false");
    };
  }

  private List<String> list(Key key, int line) throws IOException {
    var items = new ArrayList<String>();
    var expected = key.form() == Key.Form.MAP ? "a map, or a list of name=value" : "a value or a list of values";
    if (parser.currentToken() == JsonToken.START_ARRAY) {
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        if (isAbsent()) {
          throw file.error(line(), "\"" + key.name() + "\" has an empty item: remove it");
        }
        items.add(scalar(key, expected));
      }
    } else if (parser.currentToken() == JsonToken.START_OBJECT && key.form() == Key.Form.MAP) {
      parsePairs(key, expected, items);
    } else if (!isAbsent()) {
      items.add(scalar(key, expected));
    }
    if (items.isEmpty()) {
      lastValueLine = line;
    }
    return key.items(items);
  }

  private void parsePairs(Key key, String expected, List<String> items) throws IOException {
    var names = new HashSet<String>();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      var name = parser.currentName();
      if (!names.add(name)) {
        throw file.error(line(), "\"" + key.name() + "\" has " + GoQuote.quote(name) + " twice: remove one of the two");
      }
      lastValueLine = line();
      parser.nextToken();
      items.add(name + "=" + (parser.getText().isEmpty() ? "" : scalar(key, expected)));
    }
  }

  private String scalar(Key key, String expected) throws IOException {
    if (!parser.currentToken().isScalarValue()) {
      throw file.error(line(), "\"" + key.name() + "\" takes " + expected);
    }
    lastValueLine = parser.currentLocation().getLineNr();
    var text = parser.getText().replaceFirst("\n+\\z", "");
    if (text.chars().anyMatch(Character::isISOControl)) {
      throw file.error(line(), "the value of \"" + key.name() + "\" has a line break or a control character:"
          + " write it on one line");
    }
    // Inside a path, such characters may be meant.
    var checked = key.isPath() && text.length() > 2 ? "" + text.charAt(0) + text.charAt(text.length() - 1) : text;
    var problem = checked.chars().mapToObj(c -> Typography.problem((char) c)).flatMap(Optional::stream).findFirst();
    if (problem.isPresent()) {
      throw new IOException(file.location(line()) + ": the value of \"" + key.name() + "\" has " + problem.get());
    }
    return text;
  }
}
