package dev.keelson.bench.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class MemoryTest {
  @Test
  void it_counts_clean_and_dirty_private_pages_and_the_pss_without_its_parts() {
    var lines = List.of("00400000-7ffc0000 ---p 00000000 00:00 0 [rollup]", "Rss: 90 kB", "Pss: 50 kB",
        "Pss_Anon: 20 kB", "Shared_Clean: 60 kB", "Private_Clean: 10 kB", "Private_Dirty: 20 kB", "SwapPss: 7 kB");
    assertEquals(new Memory(30L << 10, 50L << 10), Memory.parse(lines));
  }
}
