package dev.keelson.api.etcd.ops;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.keelson.api.etcd.metrics.HealthMetrics;
import dev.keelson.api.etcd.page.HttpEndpoint;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.store.model.Alarm;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** {@code /health}: healthy means no alarm, a known leader, and a successful read. The first failure is the reason. */
final class HealthEndpoint implements HttpEndpoint {
  private final HealthChecks checks;
  private final HealthMetrics metrics;

  HealthEndpoint(HealthChecks checks, HealthMetrics metrics) {
    this.checks = checks;
    this.metrics = metrics;
  }

  @Override
  public void serve(HttpCall call) {
    var excluded = Query.values(call, "exclude");
    boolean serializable = Query.values(call, "serializable").contains("true");
    var _ = reason(excluded, serializable)
        .exceptionally(failure -> Optional.of("RANGE ERROR:" + HealthChecks.text(failure)))
        .thenAccept(reason -> serve(call, reason));
  }

  private CompletableFuture<Optional<String>> reason(Set<String> excluded, boolean serializable) {
    return checks.alarms().thenCompose(alarms -> {
      var alarm = reason(alarms, excluded);
      if (alarm.isPresent()) {
        return CompletableFuture.completedFuture(alarm);
      }
      if (!serializable && !checks.leaderKnown()) {
        return CompletableFuture.completedFuture(Optional.of("RAFT NO LEADER"));
      }
      return checks.read(serializable).thenApply(failure -> failure.map(text -> "RANGE ERROR:" + text));
    });
  }

  private static Optional<String> reason(List<Alarm> alarms, Set<String> excluded) {
    return alarms.stream()
        .map(alarm -> alarm.kind().name())
        .filter(kind -> !excluded.contains(kind))
        .findFirst()
        .map(kind -> "ALARM " + kind);
  }

  private void serve(HttpCall call, Optional<String> reason) {
    metrics.health(reason.isEmpty());
    if (reason.isEmpty()) {
      TextResponses.ok(call, "{\"health\":\"true\",\"reason\":\"\"}");
    } else {
      var quoted = new String(JsonStringEncoder.getInstance().quoteAsString(reason.get()));
      TextResponses.error(call, 503, "{\"health\":\"false\",\"reason\":\"" + quoted + "\"}");
    }
  }
}
