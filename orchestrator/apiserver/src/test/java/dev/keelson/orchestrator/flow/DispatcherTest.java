package dev.keelson.orchestrator.flow;

import static dev.keelson.orchestrator.flow.Tickets.count;
import static dev.keelson.orchestrator.flow.Tickets.many;
import static dev.keelson.orchestrator.flow.Tickets.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.flowcontrol.v1.PriorityLevelConfiguration;
import dev.keelson.serving.metrics.Registry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The server has 100 seats. The shares of each test add up to 100, so a share is a seat. */
final class DispatcherTest {
  private static final String QUEUE =
      "limitResponse: {type: Queue, queuing: {queues: 64, handSize: 2, queueLengthLimit: 50}}";
  private static final String REJECT = "limitResponse: {type: Reject}";

  private final FakeTime time = new FakeTime();
  private final Dispatcher dispatcher = new Dispatcher(100, time);
  private final FlowReports reports = new FlowReports(dispatcher, new Pacer(2, time), time);

  private void level(String name, int shares, String more) {
    dispatcher.put(PriorityLevelConfiguration.of(
        Yaml.object("{metadata: {name: " + name + "}, spec: {type: Limited, limited: {"
        + "nominalConcurrencyShares: " + shares + ", " + more + "}}}")));
  }

  /** The level "a", and no other that lends. */
  private void only(int shares, String more) {
    level("catch-all", 100 - shares, REJECT);
    level("a", shares, more);
  }

  private Ticket enter(String level, String user, String verb, long bytes) {
    return dispatcher.enter(Tickets.work(time, level, user, verb, bytes));
  }

  private Ticket write(String user) {
    return enter("a", user, "create", 0);
  }

  private String metrics() {
    return new String(new Registry(reports.families()).render(), StandardCharsets.UTF_8);
  }

  private String page(String name) {
    return Objects.requireNonNull(reports.debugEndpoints().get("/debug/api_priority_and_fairness/" + name)).get();
  }

  @Test
  void a_level_without_queues_rejects_beyond_its_seats() {
    only(10, REJECT);
    var tickets = many(12, () -> write("u"));
    assertEquals(10, count("admitted", tickets));
    assertEquals(2, count("concurrency-limit", tickets));
    tickets.getFirst().close();
    tickets.getFirst().close();
    assertEquals(1, count("admitted", many(2, () -> write("u"))));
  }

  @Test
  void a_flow_fills_only_its_own_queues() {
    only(10, QUEUE);
    var flood = many(120, () -> write("flood"));
    assertEquals(List.of(10L, 100L, 10L),
        List.of(count("admitted", flood), count("waiting", flood), count("queue-full", flood)));
    var other = write("other");
    assertEquals("waiting", state(other));
    flood.subList(0, 3).forEach(Ticket::close);
    assertEquals("admitted", state(other), "after one request of each of the flood's two queues");
  }

  @Test
  void queues_get_equal_time_not_equal_numbers_of_requests() {
    only(1, QUEUE.replace("handSize: 2", "handSize: 1"));
    var slow = new ArrayDeque<>(many(20, () -> write("slow")));
    var fast = new ArrayDeque<>(many(50, () -> write("fast")));
    while (!fast.isEmpty()) {
      boolean isSlow = state(slow.getFirst()).equals("admitted");
      time.passMillis(isSlow ? 100 : 10);
      var ending = (isSlow ? slow : fast).removeFirst();
      assertEquals("admitted", state(ending));
      ending.close();
    }
    assertEquals(6, 20 - slow.size(), "the first, and five in the 500 ms that the fast ones took");
  }

  @Test
  void a_level_borrows_what_others_may_lend_and_the_lender_never_waits() {
    level("catch-all", 50, REJECT);
    level("lender", 40, "lendablePercent: 50, " + QUEUE);
    level("a", 10, QUEUE);
    var borrower = many(40, () -> write("u"));
    assertEquals(30, count("admitted", borrower));
    var own = many(40, () -> enter("lender", "v", "get", 0));
    assertEquals(40, count("admitted", own));
    borrower.subList(0, 5).forEach(Ticket::close);
    assertEquals(10, count("waiting", borrower), "the seats have gone back");
    own.forEach(Ticket::close);
    assertEquals(5, count("waiting", borrower));
  }

  @Test
  void borrowers_share_the_loan_up_to_their_limits() {
    level("catch-all", 80, "lendablePercent: 25, " + REJECT);
    level("a", 10, "borrowingLimitPercent: 50, " + QUEUE);
    level("b", 10, QUEUE);
    assertEquals(15, count("admitted", many(40, () -> write("u"))));
    assertEquals(25, count("admitted", many(40, () -> enter("b", "u", "get", 0))));
  }

  @Test
  void a_request_waits_until_its_deadline_and_an_idle_server_has_no_timer() {
    only(0, QUEUE);
    var ticket = write("u");
    time.passMillis(14_900);
    assertEquals("waiting", state(ticket));
    time.passMillis(100);
    assertEquals("time-out", state(ticket));
    assertTrue(time.isIdle());
  }

  @Test
  void a_cancelled_request_leaves_its_queue_but_one_that_executes_keeps_its_seat() {
    only(1, QUEUE);
    var tickets = many(3, () -> write("u"));
    tickets.get(0).cancel();
    tickets.get(1).cancel();
    assertEquals(List.of("admitted", "cancelled", "waiting"), tickets.stream().map(Tickets::state).toList());
    tickets.get(0).close();
    assertEquals("admitted", state(tickets.get(2)));
  }

  @Test
  void a_list_takes_seats_by_its_size_up_to_a_part_of_the_level() {
    only(60, REJECT);
    var medium = many(30, () -> enter("a", "u", "list", 250_000));
    assertEquals(20, count("admitted", medium));
    medium.forEach(Ticket::close);
    assertEquals(6, count("admitted", many(30, () -> enter("a", "u", "list", 1L << 30))), "9 seats each");
  }

  @Test
  void a_webhook_can_call_back_into_the_level_that_its_callers_fill() {
    only(2, QUEUE);
    var callers = many(10, () -> write("operator"));
    var read = enter("a", "operator", "get", 0);
    var write = write("webhook");
    time.passMillis(400);
    assertEquals(2, count("waiting", List.of(read, write)));
    time.passMillis(100);
    assertEquals(2, count("admitted", List.of(read, write)));
    List.of(read, write).forEach(Ticket::close);
    assertEquals(2, count("admitted", callers), "their own limit holds");
  }

  @Test
  void a_watch_that_is_not_read_loses_its_seat() {
    only(1, QUEUE);
    var watch = enter("a", "u", "watch", 0);
    var writes = many(2, () -> write("u"));
    time.passMillis(500);
    watch.close();
    assertEquals(1, count("admitted", writes));
  }

  @Test
  void exempt_and_local_requests_never_wait() {
    only(1, REJECT);
    assertEquals(500, count("admitted", many(500, () -> enter("exempt", "admin", "create", 0))));
    assertEquals(5, count("admitted", many(5, () -> dispatcher.enterAtOnce(Tickets.work(time, "a", "u", "get", 0)))));
    assertEquals("concurrency-limit", state(write("u")));
  }

  @Test
  void changes_take_effect_at_once_and_a_deleted_level_serves_its_queues() {
    only(1, QUEUE);
    var tickets = many(6, () -> write("u"));
    only(4, QUEUE);
    assertEquals(4, count("admitted", tickets));
    dispatcher.remove(PriorityLevelConfiguration.of(Yaml.object("{metadata: {name: a}}")));
    tickets.subList(0, 4).forEach(Ticket::close);
    assertEquals(6, count("admitted", tickets));
    tickets.forEach(Ticket::close);
    assertFalse(page("dump_priority_levels").contains("\na, "));
    assertEquals("admitted", state(write("u")), "in catch-all");
  }

  @Test
  void metrics_and_pages_show_who_waits() {
    only(1, QUEUE);
    many(3, () -> write("u,\nv")).getLast().cancel();
    for (var line : List.of("current_inqueue_requests{flow_schema=\"a\",priority_level=\"a\"} 1",
        "rejected_requests_total{flow_schema=\"a\",priority_level=\"a\",reason=\"cancelled\"} 1",
        "nominal_limit_seats{priority_level=\"catch-all\"} 99")) {
      assertTrue(metrics().contains("\napiserver_flowcontrol_" + line + "\n"), this::metrics);
    }
    assertTrue(page("dump_priority_levels").contains("\na, 1, false, false, 1, 1, 1, 0, 0, 1\n"));
    assertTrue(page("dump_queues").matches("PriorityLevelName, .*\na, \\d+, 1, 0, 0\n"), () -> page("dump_queues"));
    assertTrue(page("dump_requests").endsWith(", 0, u??v, 0, 1, u??v, create, /path\n"));
  }

  @Test
  void no_sequence_of_events_leaks_a_seat() {
    var random = new SplittableRandom(1);
    var open = new ArrayList<Ticket>();
    for (int step = 0; step < 5_000; step++) {
      var name = "l" + random.nextInt(3);
      switch (random.nextInt(40)) {
        case 0 -> level(name, random.nextInt(9), "lendablePercent: 40, " + (random.nextBoolean() ? QUEUE : REJECT));
        case 1 -> dispatcher.remove(PriorityLevelConfiguration.of(Yaml.object("{metadata: {name: " + name + "}}")));
        case 2, 3 -> time.passMillis(random.nextInt(300));
        default -> open.add(enter(name, "u" + random.nextInt(4),
            List.of("list", "watch", "create").get(random.nextInt(3)), random.nextInt(900_000)));
      }
      if (open.size() > 100) {
        open.remove(random.nextInt(open.size())).close();
      }
    }
    open.forEach(Ticket::close);
    assertEquals(List.of(), dispatcher.inspect(levels -> levels.stream()
        .filter(level -> level.seats != 0 || level.stalledSeats != 0 || !level.queues.active().isEmpty())
        .map(level -> level.name).toList()));
    assertEquals(List.of(), metrics().lines()
        .filter(line -> line.matches("apiserver_flowcontrol_current_(inqueue|executing).*") && !line.endsWith(" 0"))
        .toList());
  }
}
