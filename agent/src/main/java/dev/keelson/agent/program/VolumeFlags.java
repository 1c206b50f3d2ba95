package dev.keelson.agent.program;

import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.serving.flag.DurationConverter;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The limits of backups, restores and moves of local volumes. */
final class VolumeFlags {
  @Option(names = "--volume-bandwidth", paramLabel = "QUANTITY", defaultValue = "100Mi", converter = Bandwidth.class,
      description = "Bytes per second that a backup, restore, move or resynchronisation of a volume may transfer; 0"
          + " means no limit (default: ${DEFAULT-VALUE}).")
  private long bandwidth;

  @Option(names = "--volume-pause-limit", paramLabel = "DURATION", defaultValue = "2m", converter = Pause.class,
      description = "Longest time for which a backup of local volumes may freeze their pods; after it the pods"
          + " continue and the backup fails (default: ${DEFAULT-VALUE}).")
  private Duration pauseLimit = Duration.ZERO;

  @Option(names = "--volume-hook-limit", paramLabel = "DURATION", defaultValue = "5m",
      converter = DurationConverter.Period.class,
      description = "Longest time for the pre hooks of a backup of local volumes, and again for its post hooks; 0 skips"
          + " all hooks (default: ${DEFAULT-VALUE}).")
  private Duration hookLimit = Duration.ZERO;

  Duration hookLimit() {
    return hookLimit;
  }

  long bandwidth() {
    return bandwidth;
  }

  Duration pauseLimit() {
    return pauseLimit;
  }

  /** Accepts at most 1Ti, because restic and rsync count KiB in 32 bits. */
  static final class Bandwidth implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      try {
        long bytes = Quantity.parse(text).value();
        if (bytes == 0 || (bytes >= 1 << 10 && bytes <= 1L << 40)) {
          return bytes;
        }
      } catch (InvalidValue _) {
        // Reported below.
      }
      throw new TypeConversionException(
          "\"" + text + "\" is not a bandwidth: give bytes per second from 1Ki to 1Ti, or 0 for no limit");
    }
  }

  static final class Pause extends DurationConverter {
    Pause() {
      super(limit -> limit.compareTo(Duration.ofSeconds(1)) >= 0, "give at least 1s");
    }
  }
}
