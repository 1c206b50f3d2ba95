package dev.keelson.serving.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class IdlePlanTest {
  private static final long MB = 1 << 20;
  private static final long EDEN = 100 * MB;

  private final IdlePlan plan = new IdlePlan(30 * MB);
  private long allocated;
  private long old = 30 * MB;
  private long live;
  private double pressure;

  /** The initials of the steps in so many periods, each of which allocates so much; a dot for none. */
  private String run(int periods, long megabytes) {
    var steps = new StringBuilder();
    for (int i = 0; i < periods; i++) {
      allocated += megabytes * MB;
      var step = plan.next(new IdlePlan.Sample(allocated, old, EDEN, live, pressure));
      steps.append(step == IdlePlan.Step.NONE ? '.' : step.name().charAt(0));
      if (step != IdlePlan.Step.NONE) {
        live = step == IdlePlan.Step.COLLECT ? old : live;
        plan.done(step, new IdlePlan.Sample(allocated, old, EDEN, live, pressure));
      }
    }
    return steps.toString();
  }

  @Test
  void a_working_process_is_left_alone_also_in_a_short_pause() {
    assertEquals(".........", run(4, 31) + run(1, 0) + run(4, 31));
  }

  @Test
  void an_idle_process_is_paused_once() {
    assertEquals(".C" + ".".repeat(215), run(217, 0));
  }

  @Test
  void eden_is_released_again_when_an_eighth_of_it_has_been_used() {
    assertEquals(".C......R......R", run(16, 2));
  }

  @Test
  void eden_is_not_released_if_it_would_be_full_before_the_next_time() {
    assertEquals(".C..........", run(12, 26));
  }

  @Test
  void work_that_fills_the_old_generation_is_followed_by_a_collection() {
    assertEquals(".C....", run(2, 0) + run(4, 100));
    old += 10 * MB;
    assertEquals(".C", run(2, 0));
  }

  @Test
  void other_work_is_followed_by_a_collection_only_after_a_long_time() {
    assertEquals(".C.....R", run(2, 0) + run(4, 100) + run(2, 0));
    assertEquals(53, run(100, 0).indexOf('C'));
  }

  @Test
  void a_heap_with_many_live_objects_is_not_paused() {
    live = 200 * MB;
    assertEquals("..R", run(1, 100) + run(2, 0));
  }

  @Test
  void the_collection_waits_until_the_machine_has_a_free_core() {
    pressure = 90;
    assertEquals("..R", run(1, 100) + run(2, 0));
    pressure = 10;
    assertEquals("C", run(1, 0));
  }

  @Test
  void a_large_heap_is_not_paused() {
    old = 300 * MB;
    assertEquals("..R", run(1, 100) + run(2, 0));
  }
}
