package dev.keelson.store.watch;

import dev.keelson.store.Store;
import dev.keelson.store.View;

/** Where a {@link WatchHub} begins: it is notified of every commit after {@code revision}, and reads earlier ones. */
public record WatchOrigin(HistorySource history, long revision, long compactedTo) {
  /** Returns the origin for a store that is not applying entries yet. */
  public static WatchOrigin of(Store store) {
    try (View view = store.view()) {
      return new WatchOrigin((from, wanted, previous, bytesMax) -> {
        try (View now = store.view()) {
          return now.history(from, wanted, previous, bytesMax);
        }
      }, view.revision(), view.compactedTo());
    }
  }
}
