package dev.keelson.orchestrator.rules.check;

import java.util.Iterator;
import java.util.function.BiFunction;

/** The cursor of a map of structs. Iterates over the values in the order of their keys. */
public final class MapField<F extends FieldValue> extends FieldValue implements Iterable<F> {
  private final BiFunction<FieldValue, Object, F> value;

  /** @param value the constructor of the values' cursor */
  public MapField(FieldValue parent, String name, BiFunction<FieldValue, Object, F> value) {
    super(parent, name);
    this.value = value;
  }

  @Override
  public F key(String key) {
    return value.apply(this, new Key(key));
  }

  @Override
  public Iterator<F> iterator() {
    return keys().stream().map(this::key).iterator();
  }
}
