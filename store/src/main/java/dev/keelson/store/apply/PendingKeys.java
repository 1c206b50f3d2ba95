package dev.keelson.store.apply;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.mvcc.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys that the current log entry has changed, with all versions it has created, so that later commands of the
 * entry can read them at any revision. Only the applying thread uses it.
 *
 * <p>A large deletion is one {@link Erasure} instead of a change for each key: its memory does not grow with the number
 * of keys.
 */
final class PendingKeys {
  /** Hashed until a command of the entry asks for a range, which few do; sorted from then on. */
  private Map<Bytes, Change> changes = new HashMap<>();
  private final List<Erasure> erasures = new ArrayList<>();

  /** A change of one key. {@code version} is null for a deletion; {@code earlier} is this entry's previous change. */
  record Change(long revision, int sub, @Nullable Version version, @Nullable Change earlier) {
    boolean isAfter(long otherRevision, int otherSub) {
      return revision > otherRevision || (revision == otherRevision && sub > otherSub);
    }
  }

  /** The deletion of all keys in {@code range}; {@code sub} is the sub-revision of the last one. */
  private record Erasure(KeyRange range, long revision, int sub) {
    Change toChange() {
      return new Change(revision, sub, null, null);
    }
  }

  void put(Version version, long revision, int sub) {
    recordChange(version.key(), revision, sub, version);
  }

  void delete(Bytes key, long revision, int sub) {
    recordChange(key, revision, sub, null);
  }

  void erase(KeyRange range, long revision, int sub) {
    erasures.add(new Erasure(range, revision, sub));
  }

  /** Returns the change of {@code key} by this entry as of {@code revision}; null if there is none. */
  @Nullable Change at(Bytes key, long revision) {
    Change change = changes.get(key);
    while (change != null && change.revision > revision) {
      change = change.earlier;
    }
    for (Erasure erasure : erasures) {
      if (erasure.revision <= revision && erasure.range.contains(key)
          && (change == null || !change.isAfter(erasure.revision, erasure.sub))) {
        change = erasure.toChange();
      }
    }
    return change;
  }

  /** Whether anything in {@code range} may differ from what the engine holds. */
  boolean touches(KeyRange range) {
    return !erasures.isEmpty() || !keys(range).isEmpty();
  }

  /** Returns a view of the changed keys in {@code range}, which must not be used after a further change. */
  NavigableMap<Bytes, Change> keys(KeyRange range) {
    if (range.isEmpty()) {
      return Collections.emptyNavigableMap();
    }
    TreeMap<Bytes, Change> sorted = changes instanceof TreeMap<Bytes, Change> tree ? tree : new TreeMap<>(changes);
    changes = sorted;
    return range.to().isPresent()
        ? sorted.subMap(range.from(), true, range.to().get(), false)
        : sorted.tailMap(range.from(), true);
  }

  /** Called when the entry is written: its changes are the newest versions now. */
  void updateCache(RecentVersions recent) {
    if (!erasures.isEmpty()) {
      recent.clear();
      return;
    }
    changes.forEach((key, change) -> {
      if (change.version == null) {
        recent.remove(key);
      } else {
        recent.put(change.version);
      }
    });
  }

  private void recordChange(Bytes key, long revision, int sub, @Nullable Version version) {
    changes.put(key, new Change(revision, sub, version, changes.get(key)));
  }
}
