package dev.keelson.orchestrator.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.codec.error.Unreadable;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;

/** Converts the documents of a YAML text to JSON, like sigs.k8s.io/yaml. One decoding call uses an instance. */
final class YamlReader {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final String MERGE = "<<";
  private static final String TOO_DEEP = "yaml: exceeded max depth";
  private static final String EXCESSIVE_ALIASING = "yaml: document contains excessive aliasing";

  private final Iterator<Event> events;
  private final Map<String, JsonNode> anchors = new HashMap<>();
  private final List<String> duplicates = new ArrayList<>();
  private int aliasedNodes;
  private long aliasedBytes;
  private int mergedMembers;
  private int depth;

  private YamlReader(Iterator<Event> events) {
    this.events = events;
  }

  static Document read(byte[] text) {
    return read(new String(text, StandardCharsets.UTF_8), YamlReader::first);
  }

  private static <T> T read(String text, Function<YamlReader, T> part) {
    var options = new LoaderOptions();
    options.setCodePointLimit(Integer.MAX_VALUE);
    try {
      return part.apply(new YamlReader(new Yaml(options).parse(new StringReader(text)).iterator()));
    } catch (MarkedYAMLException broken) {
      var mark = broken.getProblemMark();
      throw new Unreadable("yaml: line %d: %s".formatted(mark == null ? 0 : mark.getLine() + 1, broken.getProblem()));
    } catch (YAMLException broken) {
      throw new Unreadable("yaml: " + broken.getMessage());
    } catch (NumberFormatException _) {
      // SnakeYAML does not check that a hexadecimal escape has any digits, or that they fit an int.
      throw new Unreadable("yaml: an escape in double quotes is incomplete, or above U+10FFFF");
    }
  }

  /** Returns all documents, keyed by their first line. The limits on aliases apply to all of them together. */
  static SequencedMap<Integer, Document> readAll(String text) {
    return read(text, YamlReader::all);
  }

  private SequencedMap<Integer, Document> all() {
    var documents = new LinkedHashMap<Integer, Document>();
    while (events.hasNext()) {
      var event = events.next();
      if (event.is(Event.ID.DocumentStart)) {
        anchors.clear();
        duplicates.clear();
        documents.put(event.getStartMark().getLine() + 1, document());
      }
    }
    return documents;
  }

  private Document first() {
    events.next();
    var first = events.hasNext() ? events.next() : null;
    return first != null && first.is(Event.ID.DocumentStart) ? document() : new Document(NullNode.instance, List.of());
  }

  private Document document() {
    var root = node(events.next());
    return new Document(root, duplicates.isEmpty()
        ? List.of()
        : List.of("yaml: unmarshal errors:\n  " + String.join("\n  ", duplicates)));
  }

  private JsonNode node(Event event) {
    if (++depth > Limits.DEPTH_MAX) {
      throw new Unreadable(TOO_DEEP);
    }
    var node = switch (event) {
      case AliasEvent alias -> resolveAlias(alias.getAnchor());
      case ScalarEvent scalar -> YamlScalars.value(scalar);
      case SequenceStartEvent _ -> sequence();
      case MappingStartEvent _ -> mapping();
      default -> throw new IllegalStateException("a YAML parser gave " + event + " where a node begins");
    };
    depth--;
    if (event instanceof NodeEvent anchored && !(event instanceof AliasEvent)) {
      remember(anchored.getAnchor(), node);
    }
    return node;
  }

  private void remember(@Nullable String anchor, JsonNode node) {
    if (anchor != null) {
      anchors.put(anchor, node);
    }
  }

  /** Copies the anchored node. An anchor is only known after its node has ended, so none can contain itself. */
  private JsonNode resolveAlias(String anchor) {
    var node = anchors.get(anchor);
    if (node == null) {
      throw new Unreadable("yaml: unknown anchor '" + anchor + "' referenced");
    }
    countAliased(node, depth);
    return node.deepCopy();
  }

  /** Counts a node that an alias repeats at {@code level}. Copies share strings, but encoding repeats them. */
  private void countAliased(JsonNode node, int level) {
    if (level > Limits.DEPTH_MAX) {
      throw new Unreadable(TOO_DEEP);
    }
    if (++aliasedNodes > Limits.YAML_ALIASED_NODES_MAX) {
      throw new Unreadable(EXCESSIVE_ALIASING);
    }
    if (node.isTextual()) {
      countAliased(node.textValue());
    }
    node.fieldNames().forEachRemaining(this::countAliased);
    node.forEach(child -> countAliased(child, level + 1));
  }

  private void countAliased(String text) {
    aliasedBytes += text.getBytes(StandardCharsets.UTF_8).length;
    if (aliasedBytes > Limits.YAML_ALIASED_BYTES_MAX) {
      throw new Unreadable(EXCESSIVE_ALIASING);
    }
  }

  private JsonNode sequence() {
    var list = NODES.arrayNode();
    for (var event = events.next(); !event.is(Event.ID.SequenceEnd); event = events.next()) {
      list.add(node(event));
    }
    return list;
  }

  private JsonNode mapping() {
    var map = NODES.objectNode();
    for (var event = events.next(); !event.is(Event.ID.MappingEnd); event = events.next()) {
      if (isMerge(event)) {
        merge(map, node(events.next()));
      } else {
        member(map, event);
      }
    }
    return map;
  }

  private void member(ObjectNode map, Event event) {
    var key = Keys.checkLength(YamlScalars.key(node(event)));
    var line = event.getStartMark().getLine() + 1;
    if (map.replace(key, node(events.next())) != null && duplicates.size() < Limits.PROBLEMS_MAX) {
      duplicates.add("line %d: key %s already set in map".formatted(line, GoQuote.quote(key)));
    }
  }

  private static boolean isMerge(Event event) {
    return event instanceof ScalarEvent scalar && scalar.isPlain() && scalar.getValue().equals(MERGE);
  }

  private void merge(ObjectNode map, JsonNode merged) {
    switch (merged) {
      case ObjectNode one -> {
        mergedMembers += one.size();
        if (mergedMembers > Limits.YAML_MERGED_MEMBERS_MAX) {
          throw new Unreadable("yaml: document contains excessive merging");
        }
        map.setAll(one);
      }
      case JsonNode several when several.isArray() -> several.forEach(one -> merge(map, one));
      default -> throw new Unreadable("yaml: map merge requires map or sequence of maps as the value");
    }
  }
}
