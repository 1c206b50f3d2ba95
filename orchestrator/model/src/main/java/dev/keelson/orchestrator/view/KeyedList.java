package dev.keelson.orchestrator.view;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** A list whose items have a key: the type of a condition, or else a name. */
public final class KeyedList<T extends View> extends ListView<T> {
  private final String keyField;

  public KeyedList(JsonNode json, ValueType<T> type, String keyField) {
    super(json, type);
    this.keyField = keyField;
  }

  /** The first item with this key. */
  public Optional<T> find(String key) {
    for (int i = 0; i < size(); i++) {
      if (json().get(i).path(keyField).asText("").equals(key)) {
        return Optional.of(get(i));
      }
    }
    return Optional.empty();
  }
}
