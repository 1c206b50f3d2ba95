package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.operations.backup.s3.S3Url;
import dev.keelson.serving.flag.DurationConverter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags that select which volumes are backed up, and where. */
public final class VolumeFlags {
  @Option(names = "--backup-volumes", paramLabel = "CLAIMS", converter = VolumeChoice.Converter.class,
      description = "Include the data of these claims' local volumes: all, namespace:NAME, class:NAME or"
          + " label:SELECTOR. Repeat it to include more (default: none).")
  private List<VolumeChoice> choices = List.of();

  @Option(names = "--backup-volumes-repository", paramLabel = "DIR|URL", converter = LocationConverter.class,
      description = "Location of the volumes' restic repositories: an existing directory on each volume's node, or"
          + " s3://BUCKET/PATH (default: the folder volumes in --backup-s3-url).")
  private @Nullable String repository;

  @Option(names = "--backup-volumes-timeout", paramLabel = "TIME", converter = Timeout.class,
      description = "Longest time for backing up or checking the volumes of one pod (default: 24h).")
  private @Nullable Duration timeout;

  static final class Timeout extends DurationConverter {
    Timeout() {
      super(limit -> limit.toSeconds() >= 1, "give at least 1s");
    }
  }

  /** Normalizes a location, because it is compared with the locations of snapshots. */
  public static final class LocationConverter implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      try {
        if (S3Url.isS3Url(text)) {
          return S3Url.parse(text).toString().replaceFirst("/$", "");
        }
      } catch (UserError malformed) {
        throw new TypeConversionException(String.valueOf(malformed.getMessage()));
      }
      if (!text.matches("/\\P{Cntrl}+")) {
        throw new TypeConversionException("give the absolute path of a directory on the nodes, or s3://BUCKET/PATH");
      }
      return Path.of(text).normalize().toString();
    }
  }

  public boolean isGiven() {
    return !choices.isEmpty() || repository != null || timeout != null;
  }

  public Duration timeout() {
    return Objects.requireNonNullElse(timeout, Duration.ofHours(24));
  }

  public boolean usesS3() {
    return repository != null && S3Url.isS3Url(repository);
  }

  /** Returns these flags, with the missing ones taken from {@code defaults}. */
  public VolumeFlags or(VolumeFlags defaults) {
    var merged = new VolumeFlags();
    merged.choices = choices.isEmpty() ? defaults.choices : choices;
    merged.repository = repository == null ? defaults.repository : repository;
    merged.timeout = timeout == null ? defaults.timeout : timeout;
    return merged;
  }

  /**
   * Empty if no volumes are chosen. Throws a {@link UserError} if a flag is missing.
   *
   * @param folder where the store's backups are uploaded
   */
  public Optional<VolumeSettings> settings(Optional<S3Url> folder, S3Flags s3) {
    if (choices.isEmpty()) {
      return Optional.empty();
    }
    var base = Optional.ofNullable(repository)
        .or(() -> folder.map(url -> url.toString().replaceFirst("/?$", "/volumes")))
        .orElseThrow(() -> new UserError("--backup-volumes needs a place for the data: add"
            + " --backup-volumes-repository or --backup-s3-url"));
    if (S3Url.isS3Url(base)) {
      s3.check();
    }
    return Optional.of(new VolumeSettings(choices, base, s3, timeout()));
  }
}
