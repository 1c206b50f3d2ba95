package dev.keelson.store.watch;

import dev.keelson.store.HistoryPage;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.Event;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Reads commits that are no longer in memory. Called by several reader threads; may block. */
@FunctionalInterface
public interface HistorySource {
  /** Calls {@link dev.keelson.store.View#history} on the newest view. */
  Optional<HistoryPage> read(
      long fromRevision, BiPredicate<Event.Kind, Bytes> filter, boolean withPrevKv, int bytesMax);
}
