package dev.keelson.orchestrator.storage;

import java.util.Optional;
import java.util.function.Consumer;

/** Visits all objects with a prefix. Each page is read at the latest revision, so compaction cannot abort it. */
public final class StoreScan {
  /** At most 150 MB, with objects of the largest size. */
  private static final int PAGE_ROWS = 100;

  private StoreScan() {}

  public static void forEach(ObjectStore store, String prefix, Consumer<Stored> visitor) {
    for (var from = Optional.of(prefix); from.isPresent(); ) {
      from = page(store, prefix, from.get(), visitor);
    }
  }

  /** Visits the page that starts at the key {@code from}, and returns where the next one starts. */
  public static Optional<String> page(ObjectStore store, String prefix, String from, Consumer<Stored> visitor) {
    var page = (PageResult.Page) store.page(new PageQuery(prefix, from, PAGE_ROWS, 0));
    page.objects().forEach(visitor);
    return page.more() ? Optional.of(page.objects().getLast().key() + '\0') : Optional.empty();
  }
}
