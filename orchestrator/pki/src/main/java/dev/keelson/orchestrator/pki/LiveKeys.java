package dev.keelson.orchestrator.pki;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/** The keys of a running server, which a rotation replaces. Thread-safe. */
public final class LiveKeys implements Supplier<ClusterKeys> {
  private volatile ClusterKeys keys;

  private record Derived<T>(ClusterKeys from, T value) {}

  public LiveKeys(ClusterKeys keys) {
    this.keys = keys;
  }

  @Override
  public ClusterKeys get() {
    return keys;
  }

  public void set(ClusterKeys replacement) {
    keys = replacement;
  }

  /** A value that is computed now, and again at its first use after the keys were replaced. */
  @SuppressWarnings("ReferenceEquality") // this runs for every request, and equals would be slow
  public <T> Supplier<T> derive(Function<ClusterKeys, T> function) {
    var first = keys;
    var known = new AtomicReference<>(new Derived<>(first, function.apply(first)));
    return () -> {
      var current = keys;
      var derived = known.get();
      if (derived.from() != current) {
        derived = new Derived<>(current, function.apply(current));
        known.set(derived);
      }
      return derived.value();
    };
  }
}
