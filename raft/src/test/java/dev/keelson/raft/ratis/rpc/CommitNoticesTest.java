package dev.keelson.raft.ratis.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.store.loop.Loop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a follower is sent the commit index. Time passes only when a test says so. */
final class CommitNoticesTest {
  private final List<Runnable> timers = new ArrayList<>();
  private long nowNanos;
  private long index;
  private int sent;
  private final CommitNotices notices = new CommitNotices(new Timers(), () -> nowNanos, () -> sent++);

  @Test
  void writes_with_pauses_between_them_are_each_reported_at_once() {
    for (int i = 1; i <= 3 * CommitNotices.STREAK; i++) {
      pause();
      write();
      assertEquals(i, sent);
    }
    assertEquals(List.of(), timers);
  }

  @Test
  void in_a_burst_entries_carry_the_index_and_only_the_last_commit_gets_a_notice() {
    burst();
    write();
    write();
    assertEquals(0, sent);
    pause();
    assertEquals(1, sent);
  }

  @Test
  void what_waits_at_the_follower_ends_the_delay() {
    burst();
    notices.expedite();
    assertEquals(1, sent);
    write();
    assertEquals(2, sent);
    pause();
    assertEquals(2, sent);
  }

  @Test
  void an_entry_that_did_not_carry_the_index_does_not_replace_the_notice() {
    burst();
    notices.appended();
    pause();
    assertEquals(1, sent);
  }

  @Test
  void a_follower_is_notified_once_and_only_when_it_has_the_entries() {
    notices.update(5, 4);
    assertEquals(0, sent);
    notices.update(5, 5);
    notices.update(5, 5);
    assertEquals(1, sent);
  }

  private void burst() {
    for (int i = 0; i <= CommitNotices.STREAK; i++) {
      write();
    }
    sent = 0;
  }

  private void write() {
    notices.markDelivered(index++);
    notices.appended();
    notices.update(index, index);
  }

  private void pause() {
    nowNanos += CommitNotices.DELAY.toNanos();
    while (!timers.isEmpty()) {
      timers.removeFirst().run();
    }
  }

  private final class Timers implements Loop {
    @Override
    public void post(Runnable task) {
      task.run();
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
      assertEquals(CommitNotices.DELAY, delay);
      timers.add(task);
      return () -> timers.remove(task);
    }

    @Override
    public void assertOwned() {}

    @Override
    public void close() {}
  }
}
