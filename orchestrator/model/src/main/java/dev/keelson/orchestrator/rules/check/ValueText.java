package dev.keelson.orchestrator.rules.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.release.Release;
import java.util.ArrayList;

/** Formats values for error messages as Go does, with the keys of maps sorted. */
final class ValueText {
  private ValueText() {}

  static JsonNode sorted(JsonNode value, Release release) {
    if (value.isArray()) {
      var items = JsonNodeFactory.instance.arrayNode(value.size());
      value.forEach(item -> items.add(sorted(item, release)));
      return items;
    }
    if (!value.isObject()) {
      return value;
    }
    var names = new ArrayList<String>();
    value.fieldNames().forEachRemaining(names::add);
    names.sort(null);
    // Since 1.34, Kubernetes prints a label selector as JSON, in the order of its Go struct.
    if (release.atLeast(Release.V1_34) && names.remove("matchLabels")) {
      names.addFirst("matchLabels");
    }
    var map = JsonNodeFactory.instance.objectNode();
    names.forEach(name -> map.set(name, sorted(value.path(name), release)));
    return map;
  }
}
