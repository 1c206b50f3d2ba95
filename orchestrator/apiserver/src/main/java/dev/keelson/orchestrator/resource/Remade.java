package dev.keelson.orchestrator.resource;

import java.lang.ref.SoftReference;
import java.util.function.Supplier;

/**
 * Computes a large, rarely needed value on demand, and caches it in a soft reference. Thread-safe: a race only computes
 * it twice.
 */
public final class Remade<T> implements Supplier<T> {
  private final Supplier<T> maker;
  private volatile SoftReference<T> kept = new SoftReference<>(null);

  /** {@code maker} must return an equal value each time. */
  public Remade(Supplier<T> maker) {
    this.maker = maker;
  }

  @Override
  public T get() {
    var known = kept.get();
    if (known != null) {
      return known;
    }
    var made = maker.get();
    kept = new SoftReference<>(made);
    return made;
  }
}
