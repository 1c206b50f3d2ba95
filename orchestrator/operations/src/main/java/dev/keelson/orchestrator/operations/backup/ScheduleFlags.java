package dev.keelson.orchestrator.operations.backup;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.file.BackupSecret;
import dev.keelson.serving.flag.DurationConverter.Period;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The flags of {@code keelson server} for backups. */
public final class ScheduleFlags {
  static final Duration DEFAULT_INTERVAL = Duration.ofHours(6);

  @Option(names = "--backup-interval", paramLabel = "TIME", defaultValue = "${env:KEELSON_BACKUP_INTERVAL}",
      converter = Period.class,
      description = "Time between backups; 0 for none. Also read from the variable KEELSON_BACKUP_INTERVAL (default: 6h"
          + " for the service that \"keelson init\" and \"keelson join\" set up, or with another backup flag; else 0).")
  private @Nullable Duration interval;

  @Mixin
  private BackupFlags targets = new BackupFlags();

  @Option(names = "--backup-passphrase-file", paramLabel = "FILE",
      description = "File with a passphrase that encrypts backups (default: the server token encrypts them).")
  private @Nullable Path passphrase;

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec server;

  /** Parses the backup flags among a server's flags. Each has the form {@code --NAME=VALUE}. */
  public static ScheduleFlags parseFrom(List<String> flags) {
    return CommandLine.populateCommand(
        new ScheduleFlags(), flags.stream().filter(flag -> flag.startsWith("--backup-")).toArray(String[]::new));
  }

  /** Zero if no backups are scheduled. */
  Duration interval() {
    return interval != null ? interval : targets.isGiven() || passphrase != null ? DEFAULT_INTERVAL : Duration.ZERO;
  }

  NamedFiles namedFiles() {
    return NamedFiles.of(Objects.requireNonNull(server));
  }

  /** Where the server writes its administrator's kubeconfig. */
  Path kubeconfig(Path certDir) {
    return Optional.ofNullable(Objects.requireNonNull(server).findOption("--write-kubeconfig"))
        .<Path>map(flag -> flag.getValue()).orElse(certDir.resolve("admin.conf"));
  }

  public BackupFlags targets() {
    return targets;
  }

  public Optional<Path> passphrase() {
    return Optional.ofNullable(passphrase);
  }

  /** Throws a {@link UserError} for flags that contradict each other, and files that cannot be used. */
  public void check() {
    targets.check();
    var _ = passphrase().map(BackupSecret::ofPassphraseFile);
    try {
      var _ = targets.bucket(targets.directory().directory());
    } catch (IOException unusable) {
      throw new UserError(Causes.of(unusable), unusable);
    }
  }
}
