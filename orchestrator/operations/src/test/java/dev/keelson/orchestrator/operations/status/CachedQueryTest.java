package dev.keelson.orchestrator.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class CachedQueryTest {
  private Instant now = Instant.EPOCH;
  private final CachedQuery<String> probe = new CachedQuery<>(() -> now);
  private final List<CompletableFuture<String>> queries = new ArrayList<>();

  private CompletableFuture<String> readAfter(int seconds) {
    now = now.plusSeconds(seconds);
    return probe.read(() -> {
      queries.add(new CompletableFuture<>());
      return queries.getLast();
    });
  }

  @Test
  void callers_share_a_query_and_its_result() {
    var first = readAfter(0);
    var second = readAfter(1);
    queries.getFirst().complete("up");
    assertEquals(List.of("up", "up", "up"), List.of(first.join(), second.join(), readAfter(0).join()));
    assertEquals(1, queries.size());
  }

  @Test
  void a_hanging_query_yields_the_previous_result_but_not_an_old_one() {
    var _ = readAfter(0);
    queries.getFirst().complete("up");
    assertEquals("up", readAfter(2).join());
    var late = readAfter(5);
    assertSame(late, readAfter(0), "both wait for the query itself");
    queries.getLast().complete("down");
    assertEquals("down", late.join());
  }

  @Test
  void a_failed_query_is_repeated() {
    var _ = readAfter(0);
    queries.getFirst().completeExceptionally(new IOException("broken"));
    var next = readAfter(0);
    queries.getLast().complete("up");
    assertEquals("up", next.join());
  }
}
