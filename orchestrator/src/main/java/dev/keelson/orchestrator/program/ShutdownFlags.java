package dev.keelson.orchestrator.program;

import dev.keelson.serving.flag.DurationConverter;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for the shutdown of an API server. */
final class ShutdownFlags {
  /** Keeps the whole shutdown below the 90 s after which systemd kills a service. */
  private static final Duration DELAY_MAX = Duration.ofSeconds(70);

  @Option(names = "--shutdown-delay-duration", paramLabel = "DURATION", converter = Delay.class,
      description = "How long to keep serving after SIGTERM while /readyz fails, so that load balancers notice"
          + " (default: 2s if pods can use another server, otherwise 0s).")
  private @Nullable Duration delay;

  Optional<Duration> delay() {
    return Optional.ofNullable(delay);
  }

  static final class Delay extends DurationConverter {
    Delay() {
      super(time -> time.compareTo(DELAY_MAX) <= 0,
          "give a duration from 0s to " + DELAY_MAX.toSeconds() + "s, such as 10s");
    }
  }
}
