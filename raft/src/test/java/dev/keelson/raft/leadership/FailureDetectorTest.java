package dev.keelson.raft.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.raft.MemberLoss;
import dev.keelson.raft.TestLoop;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members 1 to 3 with an election timeout of 1,000 ms on a fake clock. */
final class FailureDetectorTest implements FailureDetector.Group {
  private static final long MILLI = 1_000_000;

  private final AtomicLong nanos = new AtomicLong();
  private final TestLoop loop = new TestLoop(nanos::get);
  private final Map<Long, Long> heard = new ConcurrentHashMap<>();
  private final AtomicInteger connections = new AtomicInteger();
  private final List<Long> campaigns = new CopyOnWriteArrayList<>();
  private volatile MemberRole role = new MemberRole.Following(1, 1);
  private final List<Long> replaced = new CopyOnWriteArrayList<>();
  private volatile boolean disconnected;
  private volatile String port = "open";
  private volatile Map<Long, MemberLoss> lost = Map.of();

  @AfterEach
  void close() {
    loop.close();
  }

  @ParameterizedTest
  @CsvSource({"2, refuses, 1000", "2, silent, 1000", "3, silent, 1150", "2, open, 1200"})
  void followers_campaign_in_turn_and_give_a_stalled_leader_more_time(long self, String state, long earliest)
      throws Exception {
    port = state;
    start(self);
    pass(earliest);
    assertEquals(List.of(), campaigns);
    pass(100);
    assertTrue(!campaigns.isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"0, 2000", "58, 1200"})
  void a_leader_that_has_stalled_lately_gets_still_more_time(int punctualBeats, long earliest) throws Exception {
    start(2);
    pass(900);
    heard.put(1L, nanos.get());
    for (int beat = 0; beat < punctualBeats; beat++) {
      pass(500);
      heard.put(1L, nanos.get());
    }
    pass(earliest);
    assertEquals(List.of(), campaigns);
    pass(100);
    assertTrue(!campaigns.isEmpty());
  }

  @Test
  void a_member_that_has_stalled_itself_is_more_patient_with_others() throws Exception {
    role = new MemberRole.Leading(1);
    start(1);
    loop.run(() -> heard.put(2L, nanos.addAndGet(2_000 * MILLI)));
    pass(3_900);
    assertNull(lost.get(2L));
    pass(200);
    assertEquals(MemberLoss.HUNG, lost.get(2L));
  }

  @ParameterizedTest
  @CsvSource({"2, 25", "3, 175"})
  void followers_replace_a_leader_that_has_exited_in_turn_and_without_a_timeout(long self, long earliest)
      throws Exception {
    port = "refuses";
    disconnect(start(self));
    pass(earliest);
    assertEquals(List.of(), replaced);
    pass(50);
    assertEquals(1L, replaced.getFirst());
  }

  @Test
  void an_exiting_leader_may_close_its_port_after_its_connection() throws Exception {
    disconnect(start(2));
    pass(100);
    port = "refuses";
    pass(125);
    assertEquals(1L, replaced.getFirst());
  }

  @ParameterizedTest
  @CsvSource({"open, true, 1200", "silent, true, 1000", "no route, true, 1000", "refuses, false, 1000"})
  void a_leader_that_may_still_run_keeps_its_time(String state, boolean closes, long earliest) throws Exception {
    port = state;
    var detector = start(2);
    if (closes) {
      disconnect(detector);
    }
    pass(earliest);
    assertEquals(List.of(), campaigns);
    pass(100);
    assertEquals(List.of(), replaced);
    assertTrue(!campaigns.isEmpty());
  }

  @Test
  void heartbeats_cost_no_connection() throws Exception {
    start(2);
    for (int beat = 0; beat < 4; beat++) {
      pass(500);
      heard.put(1L, nanos.get());
    }
    assertEquals(0, connections.get());
    assertEquals(List.of(), campaigns);
  }

  @Test
  void a_member_that_was_stalled_itself_reads_its_messages_before_it_judges() throws Exception {
    port = "silent";
    start(2);
    nanos.addAndGet(10_000 * MILLI);
    pass(300);
    heard.put(1L, nanos.get());
    pass(900);
    assertEquals(List.of(), campaigns);
  }

  @Test
  void a_new_leader_reports_its_predecessor_at_once_and_until_it_returns() throws Exception {
    port = "silent";
    var detector = start(2);
    pass(1_100);
    assertEquals(Map.of(), lost, "only a leader reports");
    for (var next : List.of(new MemberRole.Leaderless(2), new MemberRole.Leading(2))) {
      role = next;
      loop.run(detector::tick);
    }
    assertEquals(Map.of(1L, MemberLoss.DOWN), lost);
    heard.put(1L, nanos.get());
    pass(100);
    assertEquals(Map.of(), lost);
  }

  @Test
  void a_stalled_follower_is_reported_late_and_as_down_when_it_dies() throws Exception {
    role = new MemberRole.Leading(1);
    start(1);
    pass(1_900);
    assertEquals(Map.of(), lost);
    pass(200);
    assertEquals(MemberLoss.HUNG, lost.get(2L));
    port = "refuses";
    pass(2_000);
    assertEquals(MemberLoss.DOWN, lost.get(2L));
  }

  private FailureDetector start(long self) throws InterruptedException {
    var detector = new FailureDetector(loop.loop(), nanos::get, this, self, Duration.ofSeconds(1));
    detector.addListener(now -> lost = now);
    loop.run(detector::tick);
    return detector;
  }

  private void disconnect(FailureDetector detector) throws InterruptedException {
    disconnected = true;
    loop.run(detector::tick);
  }

  private void pass(long millis) throws InterruptedException {
    for (long passed = 0; passed < millis; passed += 25) {
      loop.run(() -> nanos.addAndGet(25 * MILLI));
    }
  }

  @Override
  public MemberRole memberRole() {
    return role;
  }

  @Override
  public Set<Long> voters() {
    return Set.of(1L, 2L, 3L);
  }

  @Override
  public long lastReceivedNanos(long memberId, long otherwise) {
    return Math.max(heard.getOrDefault(memberId, otherwise), otherwise);
  }

  @Override
  public CompletableFuture<Boolean> accepts(long memberId) {
    connections.incrementAndGet();
    return switch (port) {
      case "silent" -> new CompletableFuture<>();
      case "no route" -> CompletableFuture.failedFuture(new NoRouteToHostException());
      default -> CompletableFuture.completedFuture(port.equals("open"));
    };
  }

  @Override
  public boolean hasDisconnected(long memberId) {
    return disconnected;
  }

  @Override
  public void replace(long leaderId) {
    replaced.add(leaderId);
  }

  @Override
  public boolean isAside(long memberId) {
    return false;
  }

  @Override
  public void campaign() {
    campaigns.add(nanos.get() / MILLI);
  }
}
