package dev.keelson.orchestrator.flow;

import dev.keelson.serving.metrics.Durations;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Family.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Provides the metrics and debug pages of flow control, with kube-apiserver's names. Thread-safe. */
public record FlowReports(Dispatcher dispatcher, Pacer pacer, FlowClock time) {
  private static final String METRIC = "apiserver_flowcontrol_";
  private static final String DEBUG_PATH = "/debug/api_priority_and_fairness/";

  public List<Family> families() {
    return List.of(
        flowFamily("dispatched_requests_total", Kind.COUNTER, "Requests that were started.", flow -> flow.dispatched),
        flowFamily("current_inqueue_requests", Kind.GAUGE, "Requests that wait in queues.", flow -> flow.waiting),
        flowFamily("current_executing_requests", Kind.GAUGE, "Requests that occupy seats.", flow -> flow.executing),
        flowFamily("current_executing_seats", Kind.GAUGE, "Occupied seats.", flow -> flow.seats),
        Family.labelled(METRIC + "rejected_requests_total", Kind.COUNTER, "Rejected requests, by reason.",
            () -> byFlow("reason", flow -> flow.rejected.entrySet().stream()
                .collect(Collectors.toMap(each -> each.getKey().reason(), each -> (double) each.getValue())))),
        Family.durations(METRIC + "request_wait_duration_seconds", "Time that requests waited in queues.",
            () -> byFlow("execute", flow -> Map.of("true", flow.waitsOfAdmitted, "false", flow.waitsOfRejected))),
        Family.durations(METRIC + "request_execution_seconds", "Time for which requests occupied seats.",
            () -> this.<Durations>byFlow("", flow -> Map.of("", flow.executions))),
        levelFamily("nominal_limit_seats", "Seats that a level can always use.", level -> level.nominal),
        levelFamily("lower_limit_seats", "Seats that a level never lends.", level -> level.nominal - level.lendable),
        levelFamily("upper_limit_seats", "Seats that a level may use with borrowed ones.", level -> level.upper),
        levelFamily("current_limit_seats", "Seats that a level may use now.", dispatcher::limit),
        Family.gauge("keelson_pacing_clients", "Clients that are paced now.", () -> pacer.pacedClients().size()),
        Family.counter("keelson_pacing_requests_total", "Requests that were paced.", pacer::pacedRequests),
        Family.counter("keelson_pacing_rejected_requests_total",
            "Requests of paced clients that were rejected or cancelled while they waited.", pacer::rejectedRequests));
  }

  private Family flowFamily(String name, Kind kind, String help, ToDoubleFunction<FlowCounts> value) {
    return Family.labelled(METRIC + name, kind, help, () -> byFlow("", flow -> Map.of("", value.applyAsDouble(flow))));
  }

  /** Collects one series per schema, level and value of {@code label}, an additional label that may be empty. */
  private <T> Map<Map<String, String>, T> byFlow(String label, Function<FlowCounts, Map<String, T>> values) {
    return dispatcher.inspect(levels -> {
      var series = new HashMap<Map<String, String>, T>();
      for (var level : levels) {
        level.bySchema.forEach((schema, counts) -> values.apply(counts).forEach((key, value) -> {
          var labels = new HashMap<>(Map.of("flow_schema", schema, "priority_level", level.name));
          if (!label.isEmpty()) {
            labels.put(label, key);
          }
          series.put(labels, value);
        }));
      }
      return series;
    });
  }

  private Family levelFamily(String name, String help, ToDoubleFunction<Level> value) {
    return Family.labelled(METRIC + name, Kind.GAUGE, help, () -> dispatcher.inspect(levels -> levels.stream()
        .collect(Collectors.toMap(level -> Map.of("priority_level", level.name), value::applyAsDouble))));
  }

  /** Returns the plain-text debug pages, by path. */
  public Map<String, Supplier<String>> debugEndpoints() {
    return Map.of(
        DEBUG_PATH + "dump_priority_levels", () -> levelTable("PriorityLevelName, ActiveQueues, IsIdle, IsQuiescing,"
            + " WaitingRequests, ExecutingRequests, DispatchedRequests, RejectedRequests, TimedoutRequests,"
            + " CancelledRequests", level -> Stream.of(summary(level))),
        DEBUG_PATH + "dump_queues", () -> levelTable(
            "PriorityLevelName, Index, PendingRequests, ExecutingRequests, SeatsInUse",
            level -> level.queues.active().stream()
                .map(queue -> List.of(level.name, queue.index, queue.waiting.size(), queue.executing, queue.seats))),
        DEBUG_PATH + "dump_requests",
            () -> levelTable("PriorityLevelName, FlowSchemaName, QueueIndex, RequestIndexInQueue,"
            + " FlowDistingsher, WaitedMilliseconds, InitialSeats, UserName, Verb, APIPath",
            level -> level.queues.active().stream().flatMap(this::requests)),
        DEBUG_PATH + "dump_paced_clients",
            () -> table("UserName, FlowSchemaName, WaitingRequests", pacer.pacedClients()));
  }

  private static List<Object> summary(Level level) {
    return List.of(level.name, level.queues.active().size(), level.isIdle(), level.quiescing, level.queues.size(),
        level.executing, level.bySchema.values().stream().mapToLong(flow -> flow.dispatched).sum(),
        rejected(level, Verdict.QUEUE_FULL) + rejected(level, Verdict.CONCURRENCY_LIMIT),
        rejected(level, Verdict.TIME_OUT), rejected(level, Verdict.CANCELLED));
  }

  private static long rejected(Level level, Verdict why) {
    return level.bySchema.values().stream().mapToLong(flow -> flow.rejected.getOrDefault(why, 0L)).sum();
  }

  private Stream<List<Object>> requests(FairQueues.Queue queue) {
    var rows = new ArrayList<List<Object>>();
    for (var claim : queue.waiting) {
      var work = claim.work;
      rows.add(List.of(claim.level.name, work.flow().schema(), queue.index, rows.size(), work.flow().distinguisher(),
          Duration.ofNanos(time.nanos() - claim.arrived).toMillis(), claim.width, work.user().name(),
          work.info().verb(), work.info().path()));
    }
    return rows.stream();
  }

  private String levelTable(String head, Function<Level, Stream<List<Object>>> rows) {
    return table(head, dispatcher.inspect(levels -> levels.stream().flatMap(rows).toList()));
  }

  /** Replaces commas and control characters, so that a client's path or namespace cannot add rows or columns. */
  private static String table(String head, List<List<Object>> rows) {
    return rows.stream()
        .map(row -> row.stream().map(cell -> cell.toString().replaceAll("[,\\p{Cntrl}]", "?"))
            .collect(Collectors.joining(", ", "", "\n")))
        .collect(Collectors.joining("", head + "\n", ""));
  }
}
