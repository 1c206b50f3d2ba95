package dev.keelson.orchestrator.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.AbstractList;
import java.util.Collection;
import java.util.Objects;
import java.util.RandomAccess;

/** An array of a tree as a list. Items are converted on each access, and changes go to the tree. */
public sealed class ListView<T> extends AbstractList<T> implements RandomAccess permits KeyedList {
  private final JsonNode json;
  private final ValueType<T> type;

  public ListView(JsonNode json, ValueType<T> type) {
    this.json = json;
    this.type = type;
  }

  /** A new array. The items of another view keep their exact form, and an absent list stays absent. */
  public static <T> JsonNode write(Collection<T> items, ValueType<T> type) {
    var array = JsonNodeFactory.instance.arrayNode(items.size());
    if (items instanceof ListView<T> view) {
      return view.json instanceof ArrayNode source ? array.addAll(source) : view.json;
    }
    for (var item : items) {
      array.add(type.write(item));
    }
    return array;
  }

  /** A missing or null node if the list is absent. */
  public final JsonNode json() {
    return json;
  }

  /** Returns the items as they are written, for lists of enumerations and quantities. */
  public final ListView<String> texts() {
    return new ListView<>(json, ValueType.STRING);
  }

  @Override
  public final int size() {
    return json.isArray() ? json.size() : 0;
  }

  @Override
  public final T get(int index) {
    return type.read(json.get(Objects.checkIndex(index, size())));
  }

  @Override
  public final T set(int index, T item) {
    return type.read(array().set(index, type.write(item)));
  }

  @Override
  public final void add(int index, T item) {
    array().insert(Objects.checkIndex(index, size() + 1), type.write(item));
  }

  @Override
  public final T remove(int index) {
    return type.read(array().remove(Objects.checkIndex(index, size())));
  }

  private ArrayNode array() {
    if (json instanceof ArrayNode array) {
      return array;
    }
    throw new IllegalStateException("this list is absent: get it from an edit method");
  }
}
