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

/**
 * A list whose items come in an order that means nothing: a set, or items that are told apart by keys (a schema's
 * x-kubernetes-list-type; apiserver's cel/common/values). Immutable.
 */
final class Unordered extends AbstractList<Object> implements RandomAccess {
  private final List<Object> items;
  private final List<String> keys;

  /** @param keys members of the items; none for a set */
  Unordered(List<Object> items, List<String> keys) {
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
  boolean has(Collection<?> others) {
    var known = new HashMap<Object, Object>();
    items.forEach(item -> known.put(key(item), item));
    return others.size() == items.size() && others.stream().allMatch(other ->
        Optional.ofNullable(known.get(key(other))).filter(item -> Equality.same(item, other)).isPresent());
  }

  /** Those that were there stay where they are, in the other's form if it has them too. */
  Unordered with(Collection<?> others) {
    SequencedMap<Object, Object> merged = new LinkedHashMap<>();
    items.forEach(item -> merged.put(key(item), item));
    others.forEach(other -> merged.put(key(other), other));
    return new Unordered(List.copyOf(merged.values()), keys);
  }

  private Object key(Object item) {
    return !keys.isEmpty() && item instanceof Map<?, ?> members
        ? keys.stream().map(key -> Optional.ofNullable(members.get(key))).toList()
        : item;
  }
}
