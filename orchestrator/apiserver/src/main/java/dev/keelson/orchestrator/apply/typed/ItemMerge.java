package dev.keelson.orchestrator.apply.typed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.apply.fieldpath.PathElement;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;

/**
 * Merges two lists whose items can be identified. The applied items keep their order, and so do the items that only the
 * live list has; these stay behind the live items that they followed, as far as possible.
 */
final class ItemMerge {
  /** A sentinel that equals no item's identity. */
  private static final PathElement NONE = new PathElement.Index(-1);

  private final IdentifiedItems live;
  private final IdentifiedItems desired;
  private final FieldType type;
  private final Set<PathElement> done = new HashSet<>();
  private final ArrayNode merged = JsonNodeFactory.instance.arrayNode();
  private final Iterator<PathElement> shared;
  private PathElement nextShared;
  private int liveIndex;
  private int desiredIndex;

  ItemMerge(IdentifiedItems live, IdentifiedItems desired, FieldType type) {
    this.live = live;
    this.desired = desired;
    this.type = type;
    shared = desired.elements().stream().filter(live::has).iterator();
    nextShared = NONE;
    advance();
  }

  ArrayNode merged() {
    while (liveIndex < live.size() || desiredIndex < desired.size()) {
      if (!takeLive() && desiredIndex < desired.size()) {
        takeDesired();
      }
    }
    return merged;
  }

  /** @return false if the next applied item comes first */
  private boolean takeLive() {
    if (liveIndex == live.size()) {
      return false;
    }
    var element = live.elements().get(liveIndex);
    if (!desired.has(element)) {
      merged.add(live.items().get(liveIndex++));
      return true;
    }
    if (desiredIndex < desired.size() && element.equals(desired.elements().get(desiredIndex))) {
      liveIndex++;
      desiredIndex++;
      addMerged(element);
      advance();
      return true;
    }
    // A common item that comes later: the order of the applied list decides.
    var early = desiredIndex < desired.size() && !nextShared.equals(NONE) && !nextShared.equals(element);
    if (early || done.contains(element)) {
      liveIndex++;
    }
    return early;
  }

  private void takeDesired() {
    var element = desired.elements().get(desiredIndex++);
    addMerged(element);
    if (nextShared.equals(element)) {
      advance();
    }
  }

  private void addMerged(PathElement element) {
    done.add(element);
    JsonNode value = Merge.value(live.get(element), desired.get(element), type);
    merged.add(value);
  }

  private void advance() {
    nextShared = shared.hasNext() ? shared.next() : NONE;
  }
}
