package dev.keelson.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.opentest4j.TestAbortedException;

final class SeedsTest {
  @Seeds(2)
  void a_run_gets_the_seed_that_it_is_named_after(long seed, TestInfo run) {
    assertEquals("seed " + seed, run.getDisplayName());
  }

  @Test
  void one_seed_or_more_seeds_can_be_asked_for() {
    assertEquals(List.of(0L, 1L), seeds(Map.of()));
    assertEquals(List.of(0L, 1L, 2L), seeds(Map.of("seeds", "3")));
    assertEquals(List.of(7L), seeds(Map.of("seed", "7", "seeds", "3")));
  }

  @Test
  void a_failure_says_how_to_replay_it() {
    var failure = new IllegalStateException("lost");
    var named = new SeededRun(7).withSeed(failure);
    assertEquals("replay with -Dseed=7: java.lang.IllegalStateException: lost", named.getMessage());
    assertSame(failure, named.getCause());
  }

  @Test
  void a_skipped_run_stays_skipped() {
    var skipped = new TestAbortedException("needs root");
    assertSame(skipped, new SeededRun(7).withSeed(skipped));
  }

  private static List<Long> seeds(Map<String, String> asked) {
    var properties = new Properties();
    properties.putAll(asked);
    return SeededRuns.seeds(2, properties).boxed().toList();
  }
}
