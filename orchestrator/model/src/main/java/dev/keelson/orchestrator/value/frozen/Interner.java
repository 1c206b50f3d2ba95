package dev.keelson.orchestrator.value.frozen;

import java.lang.ref.WeakReference;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds an existing value for its content, before anything is allocated for a new one. It may forget any value, which
 * only costs a duplicate.
 *
 * <p>Each hash has two slots. New values take the second and move to the first when they are found, so that the many
 * values that occur once, such as UIDs, do not displace the common ones.
 *
 * <p>Thread-safe without locks: a race can only lose a value. Values must have only final fields, which makes them safe
 * to publish this way.
 */
final class Interner<T> {
  private static final class Slot<T> extends WeakReference<T> {
    private final int hash;

    Slot(T value, int hash) {
      super(value);
      this.hash = hash;
    }
  }

  private final @Nullable Slot<T>[] slots;
  private final int shift;

  /** @param bits the table has 2 to the power of this many slots */
  @SuppressWarnings("unchecked") // Java has no generic arrays
  Interner(int bits) {
    this.slots = (@Nullable Slot<T>[]) new Slot<?>[1 << bits];
    this.shift = Integer.SIZE - bits;
  }

  /** @param source has the content; a parameter, so that {@code matches} captures nothing and is not allocated */
  <S> @Nullable T find(int hash, S source, BiPredicate<S, T> matches) {
    int first = first(hash);
    for (int at = first; at <= first + 1; at++) {
      Slot<T> slot = slots[at];
      T value = slot != null && slot.hash == hash ? slot.get() : null;
      if (value != null && matches.test(source, value)) {
        if (at != first) {
          slots[at] = slots[first];
          slots[first] = slot;
        }
        return value;
      }
    }
    return null;
  }

  T add(int hash, T value) {
    slots[first(hash) + 1] = new Slot<>(value, hash);
    return value;
  }

  private int first(int hash) {
    return ((hash * 0x9e3779b9) >>> shift) & ~1;
  }
}
