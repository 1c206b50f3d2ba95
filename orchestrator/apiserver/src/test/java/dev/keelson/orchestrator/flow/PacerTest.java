package dev.keelson.orchestrator.flow;

import static dev.keelson.orchestrator.flow.Tickets.count;
import static dev.keelson.orchestrator.flow.Tickets.many;
import static dev.keelson.orchestrator.flow.Tickets.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.serving.metrics.Registry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class PacerTest {
  private static final String NODE = "system:node:n1";

  private final FakeTime time = new FakeTime();
  private final Pacer pacer = new Pacer(2, time);

  private Ticket enter(String user, String verb, long bytes) {
    return pacer.enter(Tickets.work(time, "level", user, verb, bytes), 0);
  }

  private List<Ticket> flood(String verb) {
    return many(50, () -> enter("flood", verb, 0));
  }

  /** Fifty requests at a time for half a second. */
  private void becomeBusy() {
    var tickets = flood("get");
    time.passMillis(500);
    tickets.forEach(Ticket::close);
    time.passMillis(20);
  }

  private void becomePaced() {
    becomeBusy();
    enter("other", "get", 0).close();
  }

  @Test
  void a_client_that_is_alone_is_not_paced() {
    enter("earlier", "get", 0).close();
    becomeBusy();
    assertEquals(50, count("admitted", flood("get")));
  }

  @Test
  void a_busy_client_gets_one_read_or_four_writes_while_others_pass() {
    becomePaced();
    var reads = flood("get");
    assertEquals(1, count("admitted", reads));
    assertEquals(20, count("admitted", many(20, () -> enter("other", "create", 0))));
    assertEquals("admitted", state(pacer.enter(Tickets.work(time, "level", "flood", "get", 0), 1)), "another program");
    reads.forEach(Ticket::close);
    time.passMillis(20);
    assertEquals(4, count("admitted", flood("create")));
  }

  @Test
  void a_node_is_protected_before_its_next_heartbeat() {
    enter(NODE, "update", 0).close();
    becomeBusy();
    assertEquals(1, count("admitted", flood("get")));
  }

  @Test
  void health_checks_are_not_paced_and_get_nobody_paced() {
    becomeBusy();
    pacer.enter(healthCheck("balancer"), 0).close();
    pacer.recordUnpaced(healthCheck(NODE));
    assertEquals(List.of(), pacer.pacedClients());
    becomePaced();
    assertEquals(1, count("admitted", flood("get")));
    assertEquals("admitted", state(pacer.enter(healthCheck("flood"), 0)));
  }

  private FlowRequest healthCheck(String user) {
    var work = Tickets.work(time, "level", user, "get", 0);
    return new FlowRequest(work.flow(), work.user(), new RequestInfo("get", "/readyz", Optional.empty()), 0,
        work.deadline());
  }

  @Test
  void a_request_that_need_not_wait_starts_however_short_its_timeout() {
    var work = Tickets.work(time, "level", "hurried", "get", 0);
    assertEquals("admitted",
        state(pacer.enter(new FlowRequest(work.flow(), work.user(), work.info(), 0, time.nanos()), 0)));
  }

  @Test
  void metrics_and_the_page_show_who_is_paced_and_no_timer_is_left_afterwards() {
    var reports = new FlowReports(new Dispatcher(1, time), pacer, time);
    becomePaced();
    var reads = flood("get");
    reads.getLast().cancel();
    assertEquals("UserName, FlowSchemaName, WaitingRequests\nflood, level, 48\n",
        Objects.requireNonNull(reports.debugEndpoints().get("/debug/api_priority_and_fairness/dump_paced_clients"))
        .get());
    assertEquals(Set.of("keelson_pacing_clients 1", "keelson_pacing_requests_total 1",
        "keelson_pacing_rejected_requests_total 1"),
        new String(new Registry(reports.families()).render(), StandardCharsets.UTF_8).lines()
            .filter(line -> line.startsWith("keelson_pacing_")).collect(Collectors.toSet()));
    reads.forEach(Ticket::close);
    time.pass(Pacer.HOLD_NANOS);
    assertTrue(time.isIdle());
  }

  @Test
  void a_lane_rests_after_its_request() {
    becomePaced();
    var reads = flood("get");
    time.pass(1_000);
    reads.getFirst().close();
    time.pass(1_000L * Pacer.IDLE_FACTOR - 1);
    assertEquals("waiting", state(reads.get(1)));
    time.pass(1);
    assertEquals(2, count("admitted", reads));
  }

  @Test
  void a_request_that_hangs_frees_its_lane_once() {
    becomePaced();
    var reads = flood("get");
    time.pass(Pacer.HOLD_NANOS);
    assertEquals(2, count("admitted", reads));
    reads.getFirst().close();
    time.pass(Pacer.HOLD_NANOS - 1);
    assertEquals(2, count("admitted", reads));
  }

  @Test
  void a_burst_or_one_request_at_a_time_is_not_busy_but_a_loop_of_large_lists_is() {
    many(500, () -> enter("burst", "get", 0)).forEach(Ticket::close);
    for (int i = 0; i < 300; i++) {
      enter(NODE, "update", 0).close();
      var tickets = List.of(enter("script", "create", 0), enter("lister", "list", 50 << 20));
      time.passMillis(100);
      tickets.forEach(Ticket::close);
    }
    assertEquals(List.of(List.of("lister", "level", 0)), pacer.pacedClients());
  }

  @Test
  void pacing_ends_when_the_client_calms_down() {
    becomePaced();
    time.passMillis(3_000);
    enter(NODE, "update", 0).close();
    assertEquals(50, count("admitted", flood("get")));
  }

  @Test
  void pacing_ends_when_the_others_have_gone() {
    becomePaced();
    long end = time.nanos() + Pacer.ACTIVE_NANOS;
    while (time.nanos() < end) {
      assertEquals(1, pacer.pacedClients().size());
      becomeBusy();
    }
    assertEquals(50, count("admitted", flood("get")));
  }

  @Test
  void the_queue_is_limited_in_length_and_time_and_cancelled_requests_leave_it() {
    becomePaced();
    var first = enter("flood", "list", 1 << 20);
    var work = Tickets.work(time, "level", "flood", "get", 0);
    var hurried = pacer.enter(new FlowRequest(work.flow(), work.user(), work.info(), 0, time.nanos() + 1), 0);
    var rest = many(Pacer.WAITING_MAX, () -> enter("flood", "get", 0));
    assertEquals(1, count("queue-full", rest));
    rest.getFirst().cancel();
    first.close();
    time.pass(0);
    assertEquals("admitted", state(hurried));
    var late = pacer.enter(new FlowRequest(work.flow(), work.user(), work.info(), 0, time.nanos() + 1), 0);
    assertEquals(List.of("cancelled", "waiting"), List.of(state(rest.getFirst()), state(late)));
    rest.forEach(Ticket::cancel);
    time.pass(Pacer.HOLD_NANOS);
    assertEquals("time-out", state(late));
  }
}
