package dev.keelson.orchestrator.program.audit;

import dev.keelson.orchestrator.audit.sink.SinkSettings;
import dev.keelson.orchestrator.audit.sink.SinkSettings.Batching;
import dev.keelson.orchestrator.audit.sink.SinkSettings.Throttling;
import dev.keelson.orchestrator.audit.sink.SinkSettings.Truncation;
import dev.keelson.orchestrator.audit.sink.WebhookBackend;
import dev.keelson.orchestrator.audit.trail.AuditSettings.Destination;
import dev.keelson.orchestrator.webhook.HttpEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of the audit webhook. */
final class WebhookFlags {
  private static final SinkChecks CHECKS = new SinkChecks("--audit-webhook-");

  @Option(names = "--audit-webhook-config-file", paramLabel = "FILE",
      description = "Kubeconfig file of a server to which audit events are posted.")
  @Nullable Path kubeconfig;

  @Option(names = "--audit-webhook-initial-backoff", paramLabel = "TIME",
      description = "Delay before a failed batch is sent again (default: 10s).")
  String backoff = "10s";

  @Option(names = "--audit-webhook-mode", paramLabel = "MODE",
      description = "batch: requests never wait for the webhook; blocking: they wait; blocking-strict: they also"
          + " fail if their first event is not stored (default: batch).")
  String mode = "batch";

  @Option(names = "--audit-webhook-version", paramLabel = "VERSION",
      description = "API version of the events (default: audit.k8s.io/v1).")
  String version = "audit.k8s.io/v1";

  @Option(names = "--audit-webhook-batch-buffer-size", paramLabel = "COUNT",
      description = "Number of events that can wait in batch mode; further ones are dropped (default: 10000).")
  int bufferSize = 10_000;

  @Option(names = "--audit-webhook-batch-max-size", paramLabel = "COUNT",
      description = "Maximum number of events in a batch (default: 400).")
  int batchSize = 400;

  @Option(names = "--audit-webhook-batch-max-wait", paramLabel = "TIME",
      description = "How long to wait for a batch to fill (default: 30s).")
  String batchWait = "30s";

  @Option(names = "--audit-webhook-batch-throttle-enable", paramLabel = "BOOL", arity = "0..1", fallbackValue = "true",
      description = "Limit the rate of batches (default: true).")
  boolean throttle = true;

  @Option(names = "--audit-webhook-batch-throttle-qps", paramLabel = "RATE",
      description = "Average number of batches per second, if their rate is limited (default: 10).")
  double qps = 10;

  @Option(names = "--audit-webhook-batch-throttle-burst", paramLabel = "COUNT",
      description = "Number of batches that can exceed that rate (default: 15).")
  int burst = 15;

  @Option(names = "--audit-webhook-truncate-enabled", paramLabel = "BOOL", arity = "0..1", fallbackValue = "true",
      description = "Limit the size of events and batches (default: false).")
  boolean truncate;

  @Option(names = "--audit-webhook-truncate-max-event-size", paramLabel = "BYTES",
      description = "Size above which an event loses its request and response objects (default: 102400).")
  int eventBytes = 102_400;

  @Option(names = "--audit-webhook-truncate-max-batch-size", paramLabel = "BYTES",
      description = "Size above which a batch is split (default: 10485760).")
  int batchBytes = 10_485_760;

  Optional<Destination> destination() throws IOException {
    var sink = sink();
    var defaults = new WebhookFlags();
    CHECKS.check(sink, defaults.sink(), version);
    if (kubeconfig == null) {
      CHECKS.require(backoff.equals(defaults.backoff) && sink.equals(defaults.sink()),
          "* have no effect without --audit-webhook-config-file: set it, or remove them");
      return Optional.empty();
    }
    var backend = new WebhookBackend(HttpEndpoint.read(kubeconfig), CHECKS.duration("initial-backoff", backoff));
    return Optional.of(new Destination(_ -> backend, sink));
  }

  private SinkSettings sink() throws IOException {
    return new SinkSettings(CHECKS.mode(mode),
        new Batching(bufferSize, batchSize, CHECKS.duration("batch-max-wait", batchWait), throttling()),
        new Truncation(truncate, eventBytes, batchBytes));
  }

  private Throttling throttling() {
    return new Throttling(throttle, qps, burst);
  }

  Optional<String> warning() {
    return CHECKS.warning(throttling(), new WebhookFlags().throttling());
  }
}
