package dev.keelson.orchestrator.cache.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/** Reads the fields that field selectors of a kind can use, besides name and namespace. */
@FunctionalInterface
public interface FieldReader {
  /** The reader for kinds without such fields, whose objects then need not be parsed. */
  FieldReader NONE = _ -> Map.of();

  /** Returns the values by their names in selectors, such as {@code spec.nodeName}. */
  Map<String, String> fields(ObjectNode object);
}
