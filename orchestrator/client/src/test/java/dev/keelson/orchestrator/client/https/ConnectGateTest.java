package dev.keelson.orchestrator.client.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ConnectGateTest {
  private final CountDownLatch responds = new CountDownLatch(1);
  private ConnectGate gate = new ConnectGate(Duration.ofDays(1));

  @AfterEach
  void end() {
    responds.countDown();
  }

  /** Returns when the request waits, or has ended. */
  private Future<String> send(ConnectGate.Exchange<String> exchange) {
    var request = new FutureTask<>(() -> gate.pass(exchange));
    var thread = Thread.ofPlatform().daemon().start(request);
    while (thread.getState() == Thread.State.RUNNABLE || thread.getState() == Thread.State.BLOCKED) {
      Thread.onSpinWait();
    }
    return request;
  }

  private Future<String> sendSlow(ConnectGate.Exchange<String> result) {
    return send(() -> {
      responds.await();
      return result.run();
    });
  }

  @Test
  void after_a_lost_connection_requests_wait_for_the_first() throws Exception {
    assertEquals("early", gate.pass(() -> "early"));
    gate.disconnected();
    var first = sendSlow(() -> "first");
    var second = send(() -> "second");
    assertFalse(second.isDone());
    responds.countDown();
    assertEquals("first second", first.get() + " " + second.get());
  }

  @Test
  void with_a_connection_no_request_waits() throws Exception {
    assertEquals("early", gate.pass(() -> "early"));
    var _ = sendSlow(() -> "slow");
    assertEquals("quick", gate.pass(() -> "quick"));
  }

  @Test
  void a_failure_to_connect_is_shared_with_those_that_waited_but_not_with_later_ones() throws Exception {
    var _ = sendSlow(() -> {
      throw new ConnectException("refused");
    });
    var second = send(() -> "sent");
    responds.countDown();
    assertInstanceOf(ConnectException.class, assertThrows(ExecutionException.class, second::get).getCause());
    assertEquals("later", gate.pass(() -> "later"));
  }

  @Test
  void another_failure_concerns_only_its_own_request() throws Exception {
    var _ = sendSlow(() -> {
      throw new IOException("stream reset");
    });
    var second = send(() -> "sent");
    responds.countDown();
    assertEquals("sent", second.get());
  }

  @Test
  void a_slow_first_request_holds_the_others_only_for_a_while() throws Exception {
    gate = new ConnectGate(Duration.ofMillis(1));
    var _ = sendSlow(() -> "slow");
    assertEquals("quick", gate.pass(() -> "quick"));
  }
}
