package dev.keelson.orchestrator.cel;

import java.util.AbstractList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.SequencedMap;

/** A list with x-kubernetes-list-type set or map, whose order is irrelevant (cel/common/values). Immutable. */
final class UnorderedList extends AbstractList<Object> implements RandomAccess {
  private final List<Object> items;
  private final List<String> keys;

  /** @param keys the fields that identify an item; empty for a set */
  UnorderedList(List<Object> items, List<String> keys) {
    this.items = List.copyOf(items);
    this.keys = List.copyOf(keys);
  }

  @Override
  public Object get(int index) {
    return items.get(index);
  }

  @Override
  public int size() {
    return items.size();
  }

  /** Whether these are the same items, whatever their order. */
  boolean hasSameItems(Collection<?> others) {
    var known = new HashMap<Object, Object>();
    items.forEach(item -> known.put(key(item), item));
    return others.size() == items.size() && others.stream().allMatch(other ->
        Optional.ofNullable(known.get(key(other))).filter(item -> Equality.same(item, other)).isPresent());
  }

  /** Merges the lists. An item with a known key replaces the existing item in place; the others are appended. */
  UnorderedList merge(Collection<?> others) {
    SequencedMap<Object, Object> merged = new LinkedHashMap<>();
    items.forEach(item -> merged.put(key(item), item));
    others.forEach(other -> merged.put(key(other), other));
    return new UnorderedList(List.copyOf(merged.values()), keys);
  }

  private Object key(Object item) {
    return !keys.isEmpty() && item instanceof Map<?, ?> members
        ? keys.stream().map(key -> Optional.ofNullable(members.get(key))).toList()
        : item;
  }
}
