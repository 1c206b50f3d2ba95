package dev.keelson.store.mvcc;

import org.jspecify.annotations.Nullable;

/** Iterates over versions of different keys, in key order. Used by one thread at a time. */
public interface Versions extends AutoCloseable {
  /** Returns null after the last one. */
  @Nullable Version next();

  @Override
  void close();
}
