package dev.keelson.orchestrator.audit.sink;

import dev.keelson.orchestrator.audit.AuditLevel;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Family.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** The audit metrics, with kube-apiserver's names. Thread-safe. */
public final class AuditMetrics {
  private final LongAdder events = new LongAdder();
  private final LongAdder rejected = new LongAdder();
  private final Map<String, LongAdder> levels = new ConcurrentHashMap<>();
  private final Map<String, LongAdder> errors = new ConcurrentHashMap<>();

  public void eventCreated() {
    events.increment();
  }

  public void requestRejected() {
    rejected.increment();
  }

  public void countRequest(AuditLevel level) {
    levels.computeIfAbsent(level.toString(), _ -> new LongAdder()).increment();
  }

  /** Returns a plugin's counter of dropped events. It is exported from now on, so that alerts see it rise from 0. */
  LongAdder dropCounter(String plugin) {
    return errors.computeIfAbsent(plugin, _ -> new LongAdder());
  }

  public List<Family> families() {
    return List.of(
        Family.counter("apiserver_audit_event_total", "[ALPHA] Audit events that were created.", events::sum),
        Family.labelled("apiserver_audit_error_total", Kind.COUNTER,
            "[ALPHA] Audit events that were dropped, by the part that dropped them.", () -> byLabel("plugin", errors)),
        Family.labelled("apiserver_audit_level_total", Kind.COUNTER,
            "[ALPHA] Requests by the level that the audit policy gave them.", () -> byLabel("level", levels)),
        Family.counter("apiserver_audit_requests_rejected_total",
            "[ALPHA] Requests that were rejected because their audit event could not be stored.", rejected::sum));
  }

  private static Map<Map<String, String>, Double> byLabel(String label, Map<String, LongAdder> counters) {
    var values = new HashMap<Map<String, String>, Double>();
    counters.forEach((value, count) -> values.put(Map.of(label, value), count.doubleValue()));
    return values;
  }
}
