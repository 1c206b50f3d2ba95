package dev.keelson.api.etcd.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code --max-concurrent-streams} for requests in JSON. */
final class CallLimiterTest {
  private final CallLimiter slots = new CallLimiter(2, Runnable::run);
  private final List<String> begun = new ArrayList<>();

  private CallLimiter.Slot enter(String name) {
    var slot = slots.newSlot(_ -> begun.add(name));
    slots.enter(slot);
    return slot;
  }

  @Test
  void calls_beyond_the_limit_wait_for_others_to_end() {
    var a = enter("a");
    enter("b");
    var c = enter("c");
    enter("d");
    assertEquals(List.of("a", "b"), begun);
    c.leave(); // its client has gone
    a.leave();
    a.leave();
    assertEquals(List.of("a", "b", "d"), begun);
    enter("e");
    assertEquals(List.of("a", "b", "d"), begun);
  }

  @Test
  void a_place_that_nobody_waits_for_is_free_again() {
    enter("a").leave();
    enter("b");
    enter("c");
    assertEquals(List.of("a", "b", "c"), begun);
  }
}
