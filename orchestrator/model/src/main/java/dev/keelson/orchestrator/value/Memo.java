package dev.keelson.orchestrator.value;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Caches a pure function of short texts that recur, such as quantities and headers. The cache is direct-mapped, so
 * memory is bounded whatever clients send. The values must be immutable. Thread-safe.
 */
public final class Memo<V> {
  private static final int SLOTS = 256;
  private static final int CHARACTERS_MAX = 200;

  private record Slot<V>(String text, V value) {}

  private final AtomicReferenceArray<@Nullable Slot<V>> slots = new AtomicReferenceArray<>(SLOTS);
  private final Function<String, V> function;

  public Memo(Function<String, V> function) {
    this.function = function;
  }

  /** Returns the function's result. Exceptions are not cached. */
  public V of(String text) {
    if (text.length() > CHARACTERS_MAX) {
      return function.apply(text);
    }
    int index = Math.floorMod(text.hashCode(), SLOTS);
    var slot = slots.get(index);
    if (slot == null || !slot.text().equals(text)) {
      slot = new Slot<>(text, function.apply(text));
      slots.set(index, slot);
    }
    return slot.value();
  }
}
