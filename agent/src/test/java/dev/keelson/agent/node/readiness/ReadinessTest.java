package dev.keelson.agent.node.readiness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ReadinessTest {
  private final Readiness readiness = new Readiness();

  @Test
  void each_part_reports_and_withdraws_its_own_failure() {
    var proxy = readiness.part("service proxy");
    var dns = readiness.part("cluster DNS");
    assertEquals(List.of(), readiness.problems());

    proxy.failing("nft exited with 1");
    dns.failing("port 53 is in use");
    assertEquals(
        List.of("cluster DNS is not working: port 53 is in use", "service proxy is not working: nft exited with 1"),
        readiness.problems());

    dns.working();
    assertEquals(List.of("service proxy is not working: nft exited with 1"), readiness.problems());
  }

  @Test
  void an_overdue_request_is_a_failure_until_it_returns_and_leaves_the_node_ready() {
    var changes = new Semaphore(0);
    readiness.onChange(changes::release);
    readiness.runWatched("the disk", Duration.ofHours(1), () -> assertEquals(List.of(), readiness.failures()));
    assertEquals(0, changes.availablePermits());
    readiness.runWatched("the disk", Duration.ofSeconds(1), () -> {
      changes.acquireUninterruptibly();
      assertEquals(List.of("the disk has not responded for more than 1 s"), readiness.failures());
      assertEquals(List.of(), readiness.problems());
    });
    assertEquals(1, changes.availablePermits());
    assertEquals(List.of(), readiness.failures());
  }

  @Test
  void only_the_beginning_and_the_end_of_a_failure_are_announced() {
    var changes = new AtomicInteger();
    readiness.onChange(changes::incrementAndGet);
    var proxy = readiness.part("service proxy");

    proxy.working();
    proxy.failing("first attempt");
    proxy.failing("second attempt");
    assertEquals(1, changes.get());
    assertEquals(List.of("service proxy is not working: second attempt"), readiness.problems());

    proxy.working();
    proxy.working();
    assertEquals(2, changes.get());
  }

  @Test
  void waiting_is_no_failure_and_each_failure_is_announced_with_its_cause() {
    var announced = new ArrayList<String>();
    readiness.onFailure(announced::add);
    var done = readiness.waitFor("not tested yet");
    assertEquals(List.of("not tested yet"), readiness.problems());
    assertEquals(List.of(), readiness.failures());

    readiness.part("proxy").failing("first attempt");
    readiness.part("proxy").failing("second attempt");
    done.run();
    assertEquals(List.of("proxy is not working: first attempt"), announced);
    assertEquals(List.of("proxy is not working: second attempt"), readiness.problems());
    assertEquals(readiness.problems(), readiness.failures());
  }

  @Test
  void a_long_cause_is_shortened() {
    readiness.part("proxy").failing("x".repeat(100_000));
    assertEquals(List.of("proxy is not working: " + "x".repeat(900) + "..."), readiness.problems());
  }
}
