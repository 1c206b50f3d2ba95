package dev.keelson.orchestrator.value.frozen;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The members of a frozen object: shared names, and an array of values. Immutable. */
final class Members extends AbstractMap<String, JsonNode> {
  private final MemberNames names;
  private final JsonNode[] values;

  /** Keeps the array without copying it. */
  Members(MemberNames names, JsonNode[] values) {
    this.names = names;
    this.values = values;
  }

  MemberNames names() {
    return names;
  }

  JsonNode value(int position) {
    return values[position];
  }

  @Override
  public int size() {
    return values.length;
  }

  @Override
  public @Nullable JsonNode get(@Nullable Object name) {
    int position = name instanceof String text ? names.position(text) : -1;
    return position < 0 ? null : values[position];
  }

  @Override
  public boolean containsKey(@Nullable Object name) {
    return get(name) != null;
  }

  @Override
  public JsonNode put(String name, JsonNode value) {
    throw frozenError();
  }

  @Override
  public JsonNode remove(@Nullable Object name) {
    throw frozenError();
  }

  @Override
  public void clear() {
    throw frozenError();
  }

  @Override
  public Collection<JsonNode> values() {
    return Collections.unmodifiableList(Arrays.asList(values));
  }

  @Override
  public Set<Map.Entry<String, JsonNode>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return values.length;
      }

      @Override
      public Iterator<Map.Entry<String, JsonNode>> iterator() {
        return new EntryIterator();
      }
    };
  }

  private static UnsupportedOperationException frozenError() {
    return new UnsupportedOperationException("this object is shared and immutable; change a deepCopy() of it");
  }

  private final class EntryIterator implements Iterator<Map.Entry<String, JsonNode>> {
    private int next;

    @Override
    public boolean hasNext() {
      return next < values.length;
    }

    @Override
    public Map.Entry<String, JsonNode> next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      int position = next++;
      return Map.entry(names.get(position), values[position]);
    }

    @Override
    public void remove() {
      throw frozenError();
    }
  }
}
