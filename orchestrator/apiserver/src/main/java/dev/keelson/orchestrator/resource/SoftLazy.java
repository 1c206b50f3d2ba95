package dev.keelson.orchestrator.resource;

import java.lang.ref.SoftReference;
import java.util.function.Supplier;

/**
 * Computes a large, rarely needed value on demand, and caches it in a soft reference. Thread-safe: a race only computes
 * it twice.
 */
public final class SoftLazy<T> implements Supplier<T> {
  private final Supplier<T> compute;
  private volatile SoftReference<T> cached = new SoftReference<>(null);

  /** {@code compute} must return an equal value each time. */
  public SoftLazy(Supplier<T> compute) {
    this.compute = compute;
  }

  @Override
  public T get() {
    var known = cached.get();
    if (known != null) {
      return known;
    }
    var computed = compute.get();
    cached = new SoftReference<>(computed);
    return computed;
  }
}
