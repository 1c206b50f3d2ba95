package dev.keelson.store;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Holds the newest {@link StateImage}. The applying thread sets it, any thread reads it. Neither waits for the other.
 */
final class PublishedImage {
  private final AtomicReference<@Nullable StateImage> newest = new AtomicReference<>();

  /** Returns the newest image with a reference, which the caller must release. */
  StateImage acquire() {
    StateImage image = peek();
    while (!image.retain()) {
      image = peek(); // it was replaced and released in between
    }
    return image;
  }

  /** Returns the newest image without a reference. Only its counters are safe to read, not its rows. */
  StateImage peek() {
    StateImage image = newest.get();
    if (image == null) {
      throw new IllegalStateException("the store is closed");
    }
    return image;
  }

  /** Only the applying thread may call this. */
  void publish(StateImage next) {
    replace(next);
  }

  void end() {
    replace(null);
  }

  /** Replaces {@code seen} with {@code next} unless another image was published meanwhile. Thread-safe. */
  void refresh(StateImage seen, StateImage next) {
    StateImage loser = newest.compareAndSet(seen, next) ? seen : next;
    loser.release();
  }

  private void replace(@Nullable StateImage next) {
    StateImage last = newest.getAndSet(next);
    if (last != null) {
      last.release();
    }
  }
}
