package dev.keelson.agent.network.firewall;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RuleBisectorTest {
  private static final List<Integer> OBJECTS = IntStream.range(0, 100).boxed().toList();

  private static Set<Integer> find(Predicate<List<Integer>> fails) throws Exception {
    return RuleBisector.find(OBJECTS, some -> {
      if (fails.test(some)) {
        throw new IllegalStateException("refused");
      }
    }).keySet();
  }

  @Test
  void finds_each_object_that_fails_alone() throws Exception {
    assertEquals(Set.of(0, 41, 99), find(some -> some.contains(0) || some.contains(41) || some.contains(99)));
  }

  @Test
  void of_two_that_fail_together_the_later_is_left_out() throws Exception {
    assertEquals(Set.of(80), find(some -> some.contains(3) && some.contains(80)));
  }

  @Test
  void blames_nobody_if_no_rules_can_be_written() {
    assertThrows(IllegalStateException.class, () -> find(_ -> true));
  }

  @Test
  void blames_nobody_for_a_failure_that_passes() throws Exception {
    var trials = new AtomicInteger();
    assertEquals(Set.of(), find(some -> !some.isEmpty() && trials.incrementAndGet() <= 7));
  }
}
