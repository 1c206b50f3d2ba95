package dev.keelson.orchestrator.program.audit;

import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.audit.sink.SinkSettings;
import dev.keelson.orchestrator.audit.sink.SinkSettings.Mode;
import dev.keelson.orchestrator.audit.sink.SinkSettings.Throttling;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Checks the flags that the log and the webhook both have.
 *
 * @param prefix such as {@code --audit-log-}
 */
record SinkChecks(String prefix) {
  static final String VERSION = "audit.k8s.io/v1";

  Mode mode(String text) throws IOException {
    return switch (text) {
      case "batch" -> Mode.BATCH;
      case "blocking" -> Mode.BLOCKING;
      case "blocking-strict" -> Mode.BLOCKING_STRICT;
      default -> throw new IOException(prefix + "mode must be batch, blocking or blocking-strict");
    };
  }

  Duration duration(String flag, String text) throws IOException {
    return GoDuration.tryParse(text).filter(time -> !time.isNegative())
        .orElseThrow(() -> new IOException(prefix + flag + " must be a duration, such as 10s"));
  }

  /** @param defaults the settings without flags */
  void check(SinkSettings settings, SinkSettings defaults, String version) throws IOException {
    var batching = settings.batching();
    var throttling = batching.throttling();
    var truncation = settings.truncation();
    require(version.equals(VERSION), "version must be " + VERSION);
    require(batching.bufferSize() > 0, "batch-buffer-size must be positive");
    require(batching.maxSize() > 0, "batch-max-size must be positive");
    require(!throttling.enabled() || throttling.qps() > 0, "batch-throttle-qps must be positive");
    require(!throttling.enabled() || throttling.burst() > 0, "batch-throttle-burst must be positive");
    require(truncation.eventBytes() > 0 && truncation.eventBytes() <= truncation.batchBytes(),
        "truncate-max-event-size must be positive, and at most " + prefix + "truncate-max-batch-size");
    require(truncation.enabled() || truncation.equals(defaults.truncation()),
        "truncate-max-* have no effect without " + prefix + "truncate-enabled: set it, or remove them");
    require(settings.mode() == Mode.BATCH || batching.equals(defaults.batching()),
        "batch-* have no effect in a blocking mode: remove them, or set " + prefix + "mode=batch");
  }

  /** Returns a warning instead of an error, because kube-apiserver starts with such flags. */
  Optional<String> warning(Throttling given, Throttling defaults) {
    return given.enabled() || (given.qps() == defaults.qps() && given.burst() == defaults.burst()) ? Optional.empty()
        : Optional.of(prefix + "batch-throttle-qps and -burst have no effect unless " + prefix
            + "batch-throttle-enable is true: set it, or remove them");
  }

  void require(boolean holds, String flagAndRule) throws IOException {
    if (!holds) {
      throw new IOException(prefix + flagAndRule);
    }
  }
}
