package dev.keelson.orchestrator.program.audit;

import dev.keelson.orchestrator.audit.sink.LogBackend;
import dev.keelson.orchestrator.audit.sink.LogSettings;
import dev.keelson.orchestrator.audit.sink.SinkSettings;
import dev.keelson.orchestrator.audit.sink.SinkSettings.Batching;
import dev.keelson.orchestrator.audit.sink.SinkSettings.Throttling;
import dev.keelson.orchestrator.audit.sink.SinkSettings.Truncation;
import dev.keelson.orchestrator.audit.trail.AuditSettings.Destination;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of the audit log. */
final class LogFlags {
  private static final SinkChecks CHECKS = new SinkChecks("--audit-log-");
  private static final int DEFAULT_MEGABYTES = 100;

  @Option(names = "--audit-log-path", paramLabel = "FILE",
      description = "File to which audit events are written; - for standard output.")
  @Nullable Path path;

  @Option(names = "--audit-log-format", paramLabel = "FORMAT",
      description = "Format of the audit log: json or legacy (default: json).")
  String format = "json";

  @Option(names = "--audit-log-maxsize", paramLabel = "MB",
      description = "Size in megabytes at which the audit log is rotated (default: 100).")
  int megabytes;

  @Option(names = "--audit-log-maxage", paramLabel = "DAYS",
      description = "Days for which rotated audit logs are kept (default: no limit).")
  int days;

  @Option(names = "--audit-log-maxbackup", paramLabel = "COUNT",
      description = "Number of rotated audit logs to keep (default: no limit).")
  int backups;

  @Option(names = "--audit-log-compress", paramLabel = "BOOL", arity = "0..1", fallbackValue = "true",
      description = "Compress rotated audit logs with gzip (default: false).")
  boolean compress;

  @Option(names = "--audit-log-mode", paramLabel = "MODE",
      description = "batch: requests never wait for the log; blocking: they wait; blocking-strict: they also fail if"
          + " their first event is not stored (default: batch).")
  String mode = "batch";

  @Option(names = "--audit-log-version", paramLabel = "VERSION",
      description = "API version of the events (default: audit.k8s.io/v1).")
  String version = "audit.k8s.io/v1";

  @Option(names = "--audit-log-batch-buffer-size", paramLabel = "COUNT",
      description = "Number of events that can wait in batch mode; further ones are dropped (default: 10000).")
  int bufferSize = 10_000;

  @Option(names = "--audit-log-batch-max-size", paramLabel = "COUNT",
      description = "Maximum number of events in a batch (default: 400).")
  int batchSize = 400;

  @Option(names = "--audit-log-batch-max-wait", paramLabel = "TIME",
      description = "How long to wait for a batch to fill (default: 0s).")
  String batchWait = "0s";

  @Option(names = "--audit-log-batch-throttle-enable", paramLabel = "BOOL", arity = "0..1", fallbackValue = "true",
      description = "Limit the rate of batches (default: false).")
  boolean throttle;

  @Option(names = "--audit-log-batch-throttle-qps", paramLabel = "RATE",
      description = "Average number of batches per second, if their rate is limited (default: 10).")
  double qps = 10;

  @Option(names = "--audit-log-batch-throttle-burst", paramLabel = "COUNT",
      description = "Number of batches that can exceed that rate (default: 15).")
  int burst = 15;

  @Option(names = "--audit-log-truncate-enabled", paramLabel = "BOOL", arity = "0..1", fallbackValue = "true",
      description = "Limit the size of events and batches (default: false).")
  boolean truncate;

  @Option(names = "--audit-log-truncate-max-event-size", paramLabel = "BYTES",
      description = "Size above which an event loses its request and response objects (default: 102400).")
  int eventBytes = 102_400;

  @Option(names = "--audit-log-truncate-max-batch-size", paramLabel = "BYTES",
      description = "Size above which a batch is split (default: 10485760).")
  int batchBytes = 10_485_760;

  Optional<Destination> destination() throws IOException {
    var sink = sink();
    var defaults = new LogFlags().sink();
    CHECKS.check(sink, defaults, version);
    CHECKS.require(format.equals("json") || format.equals("legacy"), "format must be json or legacy");
    CHECKS.require(megabytes >= 0, "maxsize must not be negative");
    CHECKS.require(days >= 0, "maxage must not be negative");
    CHECKS.require(backups >= 0, "maxbackup must not be negative");
    boolean rotates = megabytes > 0 || days > 0 || backups > 0 || compress;
    if (path == null) {
      CHECKS.require(!rotates && format.equals("json") && sink.equals(defaults),
          "* have no effect without --audit-log-path: set it, or remove them");
      return Optional.empty();
    }
    var log = new LogSettings(path, format.equals("legacy"),
        (long) (megabytes > 0 ? megabytes : DEFAULT_MEGABYTES) << 20, Duration.ofDays(days), backups, compress);
    CHECKS.require(!path.toString().isEmpty(), "path is empty: give a file, or - for standard output");
    CHECKS.require(!(rotates && log.isStandardOutput()),
        "path=- is not rotated: remove --audit-log-maxsize, -maxage, -maxbackup and -compress, or give a file");
    return Optional.of(new Destination(clock -> LogBackend.open(log, clock), sink));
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
    return CHECKS.warning(throttling(), new LogFlags().throttling());
  }
}
