package dev.keelson.store;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Holds the newest {@link Image}. The applying thread sets it, any thread reads it. Neither waits for the other. */
final class Published {
  private final AtomicReference<@Nullable Image> newest = new AtomicReference<>();

  /** Returns the newest image with a reference, which the caller must release. */
  Image acquire() {
    Image image = peek();
    while (!image.hold()) {
      image = peek(); // it was replaced and released in between
    }
    return image;
  }

  /** Returns the newest image without a reference. Only its counters are safe to read, not its rows. */
  Image peek() {
    Image image = newest.get();
    if (image == null) {
      throw new IllegalStateException("the store is closed");
    }
    return image;
  }

  /** Only the applying thread may call this. */
  void publish(Image next) {
    replace(next);
  }

  void end() {
    replace(null);
  }

  /** Replaces {@code seen} with {@code next} unless another image was published meanwhile. Thread-safe. */
  void refresh(Image seen, Image next) {
    Image loser = newest.compareAndSet(seen, next) ? seen : next;
    loser.release();
  }

  private void replace(@Nullable Image next) {
    Image last = newest.getAndSet(next);
    if (last != null) {
      last.release();
    }
  }
}
