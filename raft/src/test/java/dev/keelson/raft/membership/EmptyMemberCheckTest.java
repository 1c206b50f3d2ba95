package dev.keelson.raft.membership;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.time.SystemTime;
import dev.keelson.raft.ReservedPorts;
import dev.keelson.raft.ratis.Await;
import dev.keelson.raft.traffic.PeerTraffic;
import dev.keelson.raft.wire.Dialer;
import dev.keelson.raft.wire.Links;
import dev.keelson.raft.wire.Method;
import dev.keelson.raft.wire.NettyLoop;
import dev.keelson.raft.wire.Payload;
import dev.keelson.raft.wire.PeerListener;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Whom a member without any data listens to. Member 1 is new, member 2 may know it. */
final class EmptyMemberCheckTest {
  private static final Duration SWEEP = Duration.ofMillis(10);

  /** Who is slow on a busy machine has not hung up. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final NettyLoop loop = NettyLoop.start("newcomer-test", _ -> {});
  private final PeerListener peerListener = new PeerListener(loop, 1, 2, 1 << 20, PeerListener.Admission.ALL,
      new PeerTraffic(() -> 0));
  private final Queue<String> faults = new ConcurrentLinkedQueue<>();
  private final ReservedPorts ports = new ReservedPorts();
  private InetSocketAddress address = new InetSocketAddress(0);
  private Optional<Links> links = Optional.empty();

  @BeforeEach
  void open() throws Exception {
    address = ports.next();
    peerListener.on(Method.PROBE, _ -> CompletableFuture.completedFuture(Payload.of(new byte[0])));
    peerListener.open(List.of(address));
  }

  private void sweep(Links way) {
    way.expireOverdue();
    loop.after(SWEEP, () -> sweep(way));
  }

  @AfterEach
  void close() {
    links.ifPresent(Links::close);
    peerListener.close();
    loop.close();
    ports.close();
  }

  @Test
  void who_does_not_answer_that_question_is_not_listened_to_although_it_answers_others() {
    peerListener.on(Method.REMEMBER, _ -> new CompletableFuture<>());
    assertThrows(ExecutionException.class, () -> ask(SWEEP).get());
  }

  @Test
  void who_knows_this_member_ends_it() throws Exception {
    peerListener.on(Method.REMEMBER, _ -> CompletableFuture.completedFuture(Payload.of(new byte[] {1})));
    CompletableFuture<Void> welcome = ask(PATIENCE);
    Await.until("it says so", () -> !faults.isEmpty());
    assertTrue(faults.remove().contains("member 1 has already been bootstrapped"));
    assertFalse(welcome.isDone());
  }

  @Test
  void who_hangs_up_on_that_question_each_time_is_of_the_first_release() throws Exception {
    peerListener.on(Method.REMEMBER, _ -> {
      throw new IllegalArgumentException("unheard of");
    });
    ask(PATIENCE).get();
  }

  /** @param callTimeout after which a question without an answer is asked again */
  private CompletableFuture<Void> ask(Duration callTimeout) {
    Links way = new Links(loop, SystemTime.CLOCK, 1, 1, Map.of(2L, List.of("http://127.0.0.1:" + address.getPort())),
        new Dialer(loop, 1 << 20, Optional.empty()), callTimeout);
    links = Optional.of(way);
    loop.post(() -> sweep(way));
    EmptyMemberCheck blankMemberCheck = new EmptyMemberCheck(loop, way, 1,
        (_, cause) -> faults.add(String.valueOf(cause.getMessage())), () -> true);
    CompletableFuture<CompletableFuture<Void>> asked = new CompletableFuture<>();
    loop.post(() -> asked.complete(blankMemberCheck.query(2)));
    return asked.join();
  }
}
