package dev.keelson.base.worker;

import org.jspecify.annotations.Nullable;

/** Code that may block, and returns a result or throws {@code E}. */
@FunctionalInterface
public interface Call<T extends @Nullable Object, E extends Exception> {
  T run() throws E, InterruptedException;
}
