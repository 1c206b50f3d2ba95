package dev.keelson.api.etcd.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.raft.RaftStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class CatchUpTest {
  private final List<CompletableFuture<Boolean>> barriers = new ArrayList<>();
  private RaftStatus status = new RaftStatus(1, 2, false, 0, 0);
  private long millis;
  private long version;
  private final CatchUp catchUp = new CatchUp(() -> status, () -> {
    barriers.add(new CompletableFuture<>());
    return barriers.getLast();
  }, () -> millis * 1_000_000);

  private void confirm() {
    var _ = catchUp.confirm();
    barriers.removeLast().complete(true);
  }

  @Test
  void a_follower_relies_on_its_state_for_a_second_from_its_request() {
    assertFalse(catchUp.hasData() || catchUp.isCurrent());
    confirm();
    millis = 600;
    assertTrue(catchUp.hasData() && catchUp.isCurrent());
    millis = 700;
    assertTrue(catchUp.isCurrent());
    assertEquals(1, barriers.size());
    millis = 1_100;
    assertFalse(catchUp.isCurrent());
    barriers.removeLast().complete(true);
    assertTrue(catchUp.isCurrent());
    millis = 1_700;
    assertFalse(catchUp.isCurrent());
  }

  @Test
  void a_leader_needs_one_confirmation_in_each_term() {
    status = new RaftStatus(1, 1, true, 0, 0);
    confirm();
    millis = 60_000;
    assertTrue(catchUp.isCurrent());
    status = new RaftStatus(3, 1, true, 0, 0);
    millis = 120_000;
    assertFalse(catchUp.isCurrent());
  }

  @Test
  void only_a_change_before_the_confirmation_ends_a_watch() {
    var early = catchUp.outdated(() -> version);
    assertFalse(early.getAsBoolean());
    version++;
    var late = catchUp.outdated(() -> version);
    barriers.forEach(barrier -> barrier.complete(true));
    version++;
    assertTrue(early.getAsBoolean());
    assertFalse(late.getAsBoolean());
  }

  @Test
  void a_deposed_leader_has_not_confirmed_itself() {
    status = new RaftStatus(1, 1, true, 0, 0);
    confirm();
    millis = 60_000;
    assertTrue(catchUp.isCurrent());
    assertEquals(1, barriers.size());
    status = new RaftStatus(2, 2, false, 0, 0);
    assertFalse(catchUp.isCurrent());
  }
}
