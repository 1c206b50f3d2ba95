package dev.keelson.orchestrator.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.value.Trees;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An object of a tree as a map, in the tree's order. Values are converted on each access. Changes go to the tree. */
public final class MapView<V> extends AbstractMap<String, V> {
  private final JsonNode json;
  private final ValueType<V> type;

  public MapView(JsonNode json, ValueType<V> type) {
    this.json = json;
    this.type = type;
  }

  /** A new object. The values of another view keep their exact form, and an absent map stays absent. */
  public static <V> JsonNode write(Map<String, V> entries, ValueType<V> type) {
    if (entries instanceof MapView<V> view) {
      return view.json.isObject() ? Trees.shallowCopy(view.json) : view.json;
    }
    var object = JsonNodeFactory.instance.objectNode();
    entries.forEach((key, value) -> object.set(key, type.write(value)));
    return object;
  }

  /** A missing or null node if the map is absent. */
  public JsonNode json() {
    return json;
  }

  /** Returns the values as they are written, for maps of quantities and bytes. */
  public MapView<String> texts() {
    return new MapView<>(json, ValueType.STRING);
  }

  public Optional<V> find(String key) {
    return Optional.ofNullable(get(key));
  }

  /** As in Go, a key that is not there has an empty or zero value. */
  public V getOrZero(String key) {
    return type.read(json.path(key));
  }

  /** Makes a merge patch delete the entry. */
  public void putNull(String key) {
    object().putNull(key);
  }

  @Override
  public int size() {
    return json.isObject() ? json.size() : 0;
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return key instanceof String name && json.has(name);
  }

  @Override
  public @Nullable V get(@Nullable Object key) {
    return key instanceof String name ? read(json.get(name)) : null;
  }

  @Override
  public @Nullable V put(String key, V value) {
    return read(object().replace(key, type.write(value)));
  }

  @Override
  public @Nullable V remove(@Nullable Object key) {
    return key instanceof String name && json.has(name) ? read(object().remove(name)) : null;
  }

  @Override
  public Set<String> keySet() {
    return new Members<>(Entry::getKey) {
      @Override
      public boolean contains(@Nullable Object key) {
        return containsKey(key);
      }
    };
  }

  @Override
  public Set<Entry<String, V>> entrySet() {
    return new Members<>(member -> Map.entry(member.getKey(), type.read(member.getValue())));
  }

  private @Nullable V read(@Nullable JsonNode value) {
    return value == null ? null : type.read(value);
  }

  private ObjectNode object() {
    if (json instanceof ObjectNode object) {
      return object;
    }
    throw new IllegalStateException("this map is absent: get it from an edit method");
  }

  private class Members<E> extends AbstractSet<E> {
    private final Function<Entry<String, JsonNode>, E> element;

    Members(Function<Entry<String, JsonNode>, E> element) {
      this.element = element;
    }

    @Override
    public int size() {
      return MapView.this.size();
    }

    @Override
    public Iterator<E> iterator() {
      var members = json.properties().iterator();
      return new Iterator<>() {
        @Override
        public boolean hasNext() {
          return members.hasNext();
        }

        @Override
        public E next() {
          return element.apply(members.next());
        }

        @Override
        public void remove() {
          members.remove();
        }
      };
    }
  }
}
