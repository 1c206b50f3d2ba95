package dev.keelson.serving.http.h2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.serving.http.h2.ReservationQueue.Reservation;
import dev.keelson.serving.http.h2.ReservationQueue.Share;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReservationQueueTest {
  private final ReservationQueue queue = new ReservationQueue(100);
  private final Share one = new Share();
  private final Share other = new Share();
  private final List<String> reported = new ArrayList<>();

  private Reservation ask(Share share, long size, String name) {
    return queue.reserve(share, size, () -> reported.add(name));
  }

  @Test
  void a_connection_gets_half_and_others_need_not_wait_for_it() {
    var first = ask(one, 30, "first");
    var second = ask(one, 30, "second");
    assertTrue(first.isGranted());
    assertFalse(second.isGranted());
    assertTrue(ask(other, 50, "other").isGranted());
    assertFalse(queue.isFull(), "the second waits for its own connection");
    first.release();
    assertEquals(List.of("second"), reported);
    assertTrue(second.isGranted());
  }

  @Test
  void who_came_first_is_served_first_even_if_a_later_one_would_fit() {
    var first = ask(one, 50, "first");
    var second = ask(other, 40, "second");
    var third = ask(new Share(), 20, "third");
    var fourth = ask(new Share(), 5, "fourth");
    assertTrue(queue.isFull());
    assertFalse(fourth.isGranted());
    second.release();
    assertEquals(List.of("third", "fourth"), reported);
    assertTrue(third.isGranted());
    first.release();
    assertFalse(queue.isFull());
  }

  @Test
  void small_ones_do_not_pass_a_large_one_of_their_own_connection() {
    var first = ask(one, 20, "first");
    var second = ask(one, 20, "second");
    var large = ask(one, 40, "large");
    var small = ask(one, 5, "small");
    assertFalse(small.isGranted());
    assertTrue(ask(other, 5, "other").isGranted());
    first.release();
    assertEquals(List.of(), reported);
    second.release();
    assertEquals(List.of("large", "small"), reported);
    large.release();
    small.release();
    assertTrue(ask(one, 50, "next").isGranted());
  }

  @Test
  void one_may_always_go_on_however_large() {
    var small = ask(one, 10, "small");
    var huge = ask(other, 1_000, "huge");
    assertFalse(huge.isGranted());
    small.release();
    assertTrue(huge.isGranted());
    assertFalse(ask(one, 1, "later").isGranted());
    huge.release();
    assertEquals(List.of("huge", "later"), reported);
  }

  @Test
  void who_leaves_while_it_waits_takes_nothing_along() {
    var first = ask(one, 50, "first");
    ask(one, 50, "second").release();
    assertEquals(List.of(), reported);
    first.release();
    assertFalse(queue.isUsedBy(one));
    assertEquals(List.of(), reported);
  }
}
