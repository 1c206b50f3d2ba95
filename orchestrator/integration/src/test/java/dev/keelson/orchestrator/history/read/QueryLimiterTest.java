package dev.keelson.orchestrator.history.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.status.Refusal;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

final class QueryLimiterTest {
  @Test
  void the_second_query_of_a_user_waits_while_other_users_are_served() throws Exception {
    var places = new QueryLimiter(Duration.ofMinutes(1));
    var second = new FutureTask<>(() -> places.run("alice", () -> "second"));
    assertEquals("other", places.run("alice", () -> {
      var thread = Thread.ofPlatform().start(second);
      var patience = new Patience();
      while (thread.getState() != Thread.State.TIMED_WAITING) {
        assertFalse(second.isDone());
        assertTrue(patience.lasts());
      }
      return places.run("bob", () -> "other");
    }));
    assertEquals("second", second.get());
  }

  @Test
  void a_fifth_user_is_refused_after_the_wait_and_can_try_again() {
    var places = new QueryLimiter(Duration.ZERO);
    places.run("a", () -> places.run("b", () -> places.run("c", () -> places.run("d",
        () -> assertThrows(Refusal.class, () -> places.run("e", () -> "refused"))))));
    assertEquals("served", places.run("e", () -> "served"));
  }
}
