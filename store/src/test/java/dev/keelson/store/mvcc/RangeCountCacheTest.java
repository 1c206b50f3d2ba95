package dev.keelson.store.mvcc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.Limits;
import dev.keelson.store.mvcc.RangeCountCache.Count;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RangeCountCacheTest {
  private final RangeCountCache known = new RangeCountCache();

  @Test
  void the_oldest_count_makes_room() {
    for (int i = 0; i <= Limits.KNOWN_COUNTS_MAX; i++) {
      known.add(count("k%04d".formatted(i), 5));
    }
    assertEquals(Optional.of(count("k0001", 5)), known.within(KeyRange.ALL, 5, 0, 9));
  }

  @Test
  void a_range_with_a_huge_key_is_not_kept() {
    known.add(count("k".repeat(Limits.KNOWN_COUNT_BYTES_MAX + 1), 5));
    assertEquals(Optional.empty(), known.within(KeyRange.ALL, 5, 0, 9));
  }

  @Test
  void clients_at_the_same_key_get_the_count_of_their_own_revision() {
    known.add(count("k", 3));
    known.add(count("k", 8));
    assertEquals(Optional.of(count("k", 3)), known.within(KeyRange.ALL, 3, 0, 9));
    assertEquals(Optional.of(count("k", 8)), known.within(KeyRange.ALL, 8, 0, 9));
  }

  private static Count count(String from, long revision) {
    return new Count(new KeyRange(Bytes.utf8(from), Optional.empty()), revision, 1_000);
  }
}
