package dev.keelson.setup.install;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.file.BackupFile;
import dev.keelson.orchestrator.operations.backup.file.BackupSecret;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.operations.backup.s3.S3Url;
import dev.keelson.orchestrator.operations.backup.volume.VolumeFlags;
import dev.keelson.setup.machine.Systemctl;
import dev.keelson.setup.volumes.ServerVolumes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code keelson restore}: restores a cluster from a backup, or from the data of a surviving server. */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    preprocessor = SetupFlags.GivenKeys.class,
    description = {
        "Restores the cluster on this machine, from a backup or after the loss of the majority.",
        "Makes this machine the cluster's only server, waits until its node is Ready, and prints the command with which"
            + " the other servers join again. With a backup, it then restores the local volumes that are missing. Data"
            + " that it replaces is moved aside. It is safe to run it again."
    },
    footer = {"", SetupFlags.FOOTER, "", "Example: sudo keelson restore BACKUP --token-file=server-token"})
public final class RestoreCommand implements Callable<Integer> {
  private static final String REPOSITORY = "backup-volumes-repository";

  @Spec
  private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "FILE", arity = "0..1",
      description = "Backup to restore: a file or an s3:// URL (default: this server's own data, if the majority of the"
          + " servers is lost).")
  private @Nullable String file;

  @Option(names = "--token-file", paramLabel = "PATH",
      description = "File with the server token that encrypts the backup (default: this server's token).")
  private @Nullable Path tokenFile;

  @Option(names = "--passphrase-file", paramLabel = "PATH",
      description = "File with the passphrase that encrypts the backup (default: this server's).")
  private @Nullable Path passphraseFile;

  @Option(names = "--replace-cluster",
      description = "Restore the backup although this machine belongs to another cluster.")
  private boolean replacesCluster;

  @Option(names = "--allow-outside-files",
      description = "Create files that the backup's settings name outside Keelson's directories.")
  private boolean allowsOutsideFiles;

  @Option(names = "--no-volumes", description = "Do not restore the local volumes whose data is missing.")
  private boolean noVolumes;

  @Option(names = "--allow-older", description = ServerVolumes.ALLOW_OLDER_HELP
      + " Without a backup, use this server's data although another server has more.")
  private boolean allowsOlder;

  @Mixin
  private S3Flags s3 = new S3Flags();

  @Mixin
  SetupFlags flags = new SetupFlags();

  private @Nullable Manifest restored;

  @Override
  public Integer call() throws IOException, InterruptedException {
    var out = requireNonNull(spec).commandLine().getOut();
    Installer.onThisMachine(out, this::run);
    out.println();
    if (restored != null && restored.lacksVolumes()) {
      out.println("The backup is incomplete: " + Manifest.LACKS_VOLUMES_TEXT + ".");
    }
    if (restored != null && new Systemctl().isRunning()) {
      ServerVolumes.recordBackup(restored, out::println);
    }
    // After the loss of the majority, the other machines may come back, with data that is newer than any backup.
    if (noVolumes || restored == null || !new Systemctl().isRunning()) {
      out.println("To restore the local volumes of lost machines, run \"keelson volumes restore --missing\".");
    } else {
      var base = SetupFlags.keys(spec).getOrDefault(REPOSITORY, List.of()).stream().findFirst();
      ServerVolumes.restoreMissing(restored, s3, base.map(new VolumeFlags.LocationConverter()::convert), allowsOlder,
          out::println);
    }
    return 0;
  }

  void run(Installer installer) throws IOException, InterruptedException {
    if (tokenFile != null && passphraseFile != null) {
      throw new UserError("a backup has one secret: give either --token-file or --passphrase-file");
    }
    if (file == null && (tokenFile != null || passphraseFile != null || replacesCluster || allowsOutsideFiles)) {
      throw new UserError("--token-file, --passphrase-file, --allow-outside-files and --replace-cluster are for a"
          + " backup: name its file");
    }
    if (allowsOlder && noVolumes && file != null) {
      throw new UserError("with a backup, --allow-older is about volumes: leave out --no-volumes");
    }
    var request = flags.request(requireNonNull(spec), Action.RESTORE, Role.FIRST_SERVER, Optional.empty());
    // These flags are settings too, and a server refuses them without a bucket for its own backups.
    boolean onlyDownloads = file != null && S3Url.isS3Url(file) && request.flag("backup-s3-url").isEmpty()
        && request.flag(REPOSITORY).filter(S3Url::isS3Url).isEmpty();
    installer.restore(onlyDownloads ? request.without("backup-s3-") : request, this::plan);
  }

  private Plan plan(RestorePlanner planner) throws IOException, InterruptedException {
    if (file == null) {
      return planner.fromOwnData(allowsOlder);
    }
    try (var backup = planner.open(file, s3.or(planner.backupSettings().targets().s3()))) {
      restored = backup.manifest();
      return planner.fromBackup(backup, secret(backup, planner), replacesCluster, allowsOutsideFiles);
    }
  }

  private BackupSecret secret(BackupFile backup, RestorePlanner planner) throws IOException {
    if (passphraseFile != null) {
      return BackupSecret.ofPassphraseFile(passphraseFile);
    }
    if (tokenFile != null) {
      return BackupSecret.ofTokenFile(tokenFile);
    }
    var own = backup.manifest().needsPassphrase()
        ? planner.backupSettings().passphrase().filter(Files::exists).map(BackupSecret::ofPassphraseFile)
        : planner.serverToken().map(BackupSecret::ofToken);
    return own.orElseThrow(backup::wrongSecretError);
  }
}
