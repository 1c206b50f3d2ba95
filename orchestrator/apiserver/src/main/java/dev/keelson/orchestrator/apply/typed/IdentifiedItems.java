package dev.keelson.orchestrator.apply.typed;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.apply.fieldpath.PathElement;
import dev.keelson.orchestrator.schema.ListShape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A list with the identities of its items, without items that have none.
 *
 * @param elements the identities in the list's order, including duplicates
 * @param items the items in the same order
 * @param byElement the item of each identity; a missing node for duplicates, which are not merged
 */
record IdentifiedItems(List<PathElement> elements, List<JsonNode> items, Map<PathElement, JsonNode> byElement) {
  static IdentifiedItems of(JsonNode list, ListShape shape) {
    var keyed = new IdentifiedItems(new ArrayList<>(), new ArrayList<>(), new LinkedHashMap<>());
    for (var item : list) {
      ItemIdentity.of(shape, item).ifPresent(element -> keyed.add(element, item));
    }
    return keyed;
  }

  private void add(PathElement element, JsonNode item) {
    elements.add(element);
    items.add(item);
    byElement.merge(element, item, (_, _) -> Merge.MISSING);
  }

  int size() {
    return elements.size();
  }

  boolean has(PathElement element) {
    return byElement.containsKey(element);
  }

  JsonNode get(PathElement element) {
    return byElement.getOrDefault(element, Merge.MISSING);
  }
}
