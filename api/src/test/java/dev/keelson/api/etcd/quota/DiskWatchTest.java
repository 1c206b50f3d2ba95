package dev.keelson.api.etcd.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.call.DirectLoop;
import dev.keelson.api.etcd.call.ReplicaWithoutPeers;
import dev.keelson.raft.Participation;
import dev.keelson.raft.RaftStatus;
import dev.keelson.raft.ReplicaStats;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Reply;
import dev.keelson.store.model.Alarm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskWatchTest {
  private static final Alarm ALARM = new Alarm(1, Alarm.Kind.NOSPACE);

  private final List<DiskWatch.Change> changes = new ArrayList<>();
  private Participation participation = Participation.NEEDED;
  private boolean raised;
  private boolean mayStepAside;

  @TempDir
  private Path directory;

  @Test
  void the_alarm_of_a_disk_clears_at_twice_the_limit_also_after_a_restart() {
    measure(start(), 100);
    assertTrue(raised);
    var restarted = start();
    measure(restarted, 255);
    assertTrue(raised);
    measure(restarted, 256);
    assertFalse(raised);
    assertEquals(List.of(DiskWatch.Change.ALARM_CLEARED), changes);
  }

  @Test
  void the_alarm_of_the_quota_outlasts_a_shortage() {
    var watch = start();
    watch.raise(false).join();
    measure(watch, 100, 1_000, 1_000);
    assertTrue(raised);
  }

  @Test
  void so_does_one_that_the_operator_has_disarmed_and_raised_again() {
    var watch = start();
    measure(watch, 100, 200);
    raised = false;
    measure(watch, 200);
    assertFalse(raised);
    raised = true;
    measure(start(), 1_000);
    assertTrue(raised);
  }

  @Test
  void a_member_disarms_its_alarm_before_it_steps_aside() {
    var watch = start();
    measure(watch, 100, 10);
    assertFalse(mayStepAside);
    participation = Participation.LEAVING;
    measure(watch, 100, 100);
    assertFalse(raised);
    assertTrue(mayStepAside);
    participation = Participation.ASIDE;
    measure(watch, 200, 200);
    assertTrue(mayStepAside);
    measure(watch, 300);
    assertFalse(mayStepAside);
    participation = Participation.NORMAL;
    measure(watch, 300, 300);
    assertEquals(
        List.of(DiskWatch.Change.ALARM_CLEARED, DiskWatch.Change.STEPPED_ASIDE, DiskWatch.Change.CAUGHT_UP), changes);
  }

  @Test
  void a_member_stays_for_the_hand_over_unless_its_reserve_is_gone() {
    participation = Participation.LEAVING;
    var watch = start();
    for (int turn = 0; turn < DiskWatch.HAND_OVER_MEASUREMENTS; turn++) {
      measure(watch, 100);
      assertFalse(mayStepAside);
    }
    measure(watch, 100);
    assertTrue(mayStepAside);
    measure(watch, 300, 100, 65);
    assertFalse(mayStepAside);
    measure(watch, 64);
    assertTrue(mayStepAside);
  }

  private DiskWatch start() {
    var watch = new DiskWatch(new DirectLoop(), new AlarmReplica(), ALARM, () -> raised, directory, Duration.ZERO);
    watch.listen((change, _) -> changes.add(change));
    return watch;
  }

  private static void measure(DiskWatch watch, long... freeMebibytes) {
    Arrays.stream(freeMebibytes).forEach(free -> watch.onMeasurement(new Space(0, free << 20)));
  }

  private final class AlarmReplica extends ReplicaWithoutPeers {
    @Override
    public CompletableFuture<Reply> propose(Command command, Duration timeout, Duration grace) {
      raised = command instanceof Command.RaiseAlarm;
      return CompletableFuture.completedFuture(new Reply.Alarms(1, List.of(ALARM)));
    }

    @Override
    public CompletableFuture<Void> readBarrier(Duration timeout, Duration grace) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void reportDisk(boolean isShort, boolean stays) {
      mayStepAside = isShort && !stays;
    }

    @Override
    public Participation participation() {
      return participation;
    }

    @Override
    public CompletableFuture<Reply> proposeInTerm(long term, Command command, Duration timeout) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<byte[]> queryLeader(byte[] question, Duration timeout) {
      throw new UnsupportedOperationException();
    }

    @Override
    public RaftStatus status() {
      throw new UnsupportedOperationException();
    }

    @Override
    public ReplicaStats stats() {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Void> transferLeadership(long memberId, Duration timeout) {
      throw new UnsupportedOperationException();
    }
  }
}
