package dev.keelson.orchestrator.operations.backup;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.destination.DirectoryTarget;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.operations.backup.s3.S3Target;
import dev.keelson.orchestrator.operations.backup.s3.S3Url;
import dev.keelson.orchestrator.operations.backup.volume.VolumeFlags;
import dev.keelson.orchestrator.operations.backup.volume.VolumeSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where backups are kept, and how many: flags of {@code keelson server} and of {@code keelson backup}. */
public final class BackupFlags {
  private static final String DEFAULT_DIRECTORY = "/var/lib/keelson-backups";
  private static final int DEFAULT_KEEP = 10;

  @Option(names = "--backup-dir", paramLabel = "DIR",
      description = "Directory for backups (default: " + DEFAULT_DIRECTORY + ").")
  private @Nullable Path directory;

  @Option(names = "--backup-keep", paramLabel = "N",
      description = "Number of this server's backups to keep, in the directory and in S3 (default: " + DEFAULT_KEEP
          + ").")
  private @Nullable Integer keep;

  @Option(names = "--backup-s3-url", paramLabel = "URL",
      description = "Also upload each backup to this folder, written as s3://BUCKET/PATH (default: no upload).")
  private @Nullable String s3Url;

  @Mixin
  private S3Flags s3 = new S3Flags();

  @Mixin
  private VolumeFlags volumes = new VolumeFlags();

  public boolean isGiven() {
    return hasTargetFlags() || s3.isGiven() || hasVolumeFlags();
  }

  public boolean hasVolumeFlags() {
    return volumes.isGiven();
  }

  /** Whether a directory, a retention count or an S3 URL is given. These make no sense for a single file. */
  public boolean hasTargetFlags() {
    return directory != null || keep != null || s3Url != null;
  }

  /** Returns these flags, with the missing ones taken from {@code defaults}. */
  public BackupFlags or(BackupFlags defaults) {
    var merged = new BackupFlags();
    merged.directory = directory == null ? defaults.directory : directory;
    merged.keep = keep == null ? defaults.keep : keep;
    merged.s3Url = s3Url == null ? defaults.s3Url : s3Url;
    merged.s3 = s3.or(defaults.s3);
    merged.volumes = volumes.or(defaults.volumes);
    return merged;
  }

  /** Throws a {@link UserError} if the flags do not describe targets. Reads no file. */
  public void check() {
    if (keep() < 1) {
      throw new UserError("--backup-keep=" + keep() + " would delete every backup: give 1 or more");
    }
    if (directory != null && directory.toString().startsWith("s3:")) {
      throw new UserError("--backup-dir takes a directory of this machine: give the URL with --backup-s3-url");
    }
    var _ = volumes();
    if (s3Folder().isPresent() || volumes.usesS3()) {
      s3.check();
    } else if (s3.isGiven()) {
      throw new UserError("the flags for S3 name no bucket: add --backup-s3-url=s3://BUCKET/PATH");
    }
  }

  public DirectoryTarget directory() {
    return new DirectoryTarget(
        Objects.requireNonNullElse(directory, Path.of(DEFAULT_DIRECTORY)).toAbsolutePath().normalize());
  }

  int keep() {
    return Objects.requireNonNullElse(keep, DEFAULT_KEEP);
  }

  Optional<S3Url> s3Folder() {
    return Optional.ofNullable(s3Url).map(S3Url::parse);
  }

  /** Empty unless backups are uploaded. {@code scratch} is a directory for downloads. */
  public Optional<S3Target> bucket(Path scratch) throws IOException {
    var folder = s3Folder();
    return folder.isEmpty() ? Optional.empty() : Optional.of(s3.target(folder.get(), scratch));
  }

  /** Empty if no volumes are chosen. */
  public Optional<VolumeSettings> volumes() {
    return volumes.settings(s3Folder(), s3);
  }

  public Duration volumeTimeout() {
    return volumes.timeout();
  }

  public S3Flags s3() {
    return s3;
  }
}
