package dev.keelson.store.auth;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The key ranges that a user may read, or write, merged so that a request may span several. Immutable. */
final class PermittedRanges {
  /** The merged ranges, by their first key. */
  private final TreeMap<Bytes, KeyRange> ranges = new TreeMap<>();

  PermittedRanges(List<KeyRange> granted) {
    granted.stream()
        .filter(range -> !range.isEmpty())
        .sorted(Comparator.comparing(KeyRange::from))
        .forEach(this::add);
  }

  private void add(KeyRange range) {
    Map.Entry<Bytes, KeyRange> last = ranges.lastEntry();
    if (last == null || !reaches(last.getValue().to(), range.from())) {
      ranges.put(range.from(), range);
    } else if (!covers(last.getValue().to(), range.to())) {
      ranges.put(last.getKey(), new KeyRange(last.getKey(), range.to()));
    }
  }

  List<KeyRange> ranges() {
    return List.copyOf(ranges.values());
  }

  boolean contains(KeyRange requested) {
    Map.Entry<Bytes, KeyRange> before = ranges.floorEntry(requested.from());
    return before != null && reaches(before.getValue().to(), requested.from())
        && covers(before.getValue().to(), requested.to());
  }

  private static boolean reaches(Optional<Bytes> end, Bytes key) {
    return end.isEmpty() || end.get().compareTo(key) >= 0;
  }

  private static boolean covers(Optional<Bytes> end, Optional<Bytes> other) {
    return end.isEmpty() || (other.isPresent() && end.get().compareTo(other.get()) >= 0);
  }
}
