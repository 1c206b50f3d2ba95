package dev.keelson.setup.backup;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.file.BackupSecret;
import dev.keelson.serving.flag.DurationConverter;
import dev.keelson.serving.log.Logs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code keelson backup} and its subcommands. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    description = {
        "Saves, lists, verifies, rehearses and prunes backups of the cluster.",
        "Run it as root on a server. A backup is one encrypted file with the store and the cluster's keys. To restore"
            + " it, you need the server token (\"keelson token --as=server\") or the passphrase: keep that elsewhere."
    },
    footer = {"", "Example: sudo keelson backup save"})
public final class BackupCommand implements Callable<Integer> {
  private static final String KUBECONFIG =
      "The kubeconfig of the server's administrator (default: as configured, or else CERT-DIR/admin.conf).";

  @Spec
  private @Nullable CommandSpec spec;

  /** The flags of the subcommands that change backups; only one of them runs at a time. */
  static final class WriteFlags {
    @Option(names = "--timeout", paramLabel = "TIME", defaultValue = "30m", converter = DurationConverter.class,
        description = "How long to wait for a backup that is already running (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ZERO;

    @Option(names = "--kubeconfig", paramLabel = "FILE", description = KUBECONFIG)
    private @Nullable Path kubeconfig;
  }

  /** The flags of the subcommands that decrypt a backup. */
  static final class ReadFlags {
    @Option(names = "--token-file", paramLabel = "FILE",
        description = "File with the server token that encrypts the backup (default: this server's token).")
    private @Nullable Path token;

    @Option(names = "--kubeconfig", paramLabel = "FILE", description = KUBECONFIG)
    private @Nullable Path kubeconfig;
  }

  @Override
  public Integer call() {
    throw new ParameterException(command(), "missing subcommand: save, list, verify, rehearse or prune");
  }

  @Command(name = "save", mixinStandardHelpOptions = true, sortOptions = false, abbreviateSynopsis = true,
      description = "Saves a backup and reads it back. Without FILE, it also uploads it and deletes old ones, as for a"
          + " scheduled backup.")
  void save(@Mixin ServerOptions options, @Mixin WriteFlags changing,
      @Option(names = "--before-upgrade", description = "Label the backup as taken before an upgrade, and do nothing"
          + " on a machine that is not a server.") boolean beforeUpgrade,
      @Option(names = "--no-volumes", description = "Skip the volumes that the server's settings choose, as"
          + " --before-upgrade does. The backup then does not count for the schedule.") boolean noVolumes,
      @Parameters(paramLabel = "FILE", arity = "0..1", description = "A new file, a directory or an s3:// URL. Such a"
          + " backup is never deleted automatically.") @Nullable String file) throws IOException, InterruptedException {
    if (file != null && (options.givenTargets().hasTargetFlags() || beforeUpgrade)) {
      throw new ParameterException(command(),
          "FILE cannot be combined with --backup-dir, --backup-keep, --backup-s3-url or --before-upgrade");
    }
    boolean withVolumes = !noVolumes && !beforeUpgrade;
    if (options.givenTargets().hasVolumeFlags() && (!withVolumes || options.server().targets().volumes().isEmpty())) {
      throw new ParameterException(command(), withVolumes ? "no volumes are chosen: add --backup-volumes"
          : "the flags for volumes cannot be combined with --no-volumes or --before-upgrade");
    }
    var saver = saver(options, changing, withVolumes);
    if (file != null) {
      saver.saveAs(file, changing.timeout);
    } else if (!beforeUpgrade || saver.hasServer()) {
      boolean asConfigured = !options.givenTargets().isGiven() && !options.givesPassphrase();
      saver.save(beforeUpgrade ? "upgrade" : "manual", asConfigured, changing.timeout);
    }
  }

  @Command(name = "list", aliases = "ls", mixinStandardHelpOptions = true, sortOptions = false,
      abbreviateSynopsis = true, description = "Lists the backups in the backup directory and in S3.")
  void list(@Mixin ServerOptions options, @Parameters(paramLabel = "DIR", arity = "0..1",
      description = "Another directory, or the s3:// URL of a folder.") @Nullable String place) throws IOException {
    new BackupLister(options.server(), this::print).list(Optional.ofNullable(place));
  }

  @Command(name = "verify", mixinStandardHelpOptions = true, sortOptions = false, abbreviateSynopsis = true,
      description = "Checks a backup's checksum. If its token or passphrase is at hand, it also decrypts it, and has"
          + " the nodes read all data of its volumes.")
  void verify(@Mixin ServerOptions options, @Mixin ReadFlags reading,
      @Option(names = "--no-volumes", description = "Check only the store, which needs no running cluster.")
      boolean noVolumes,
      @Parameters(paramLabel = "FILE", arity = "0..1", description = "A file or an s3:// URL (default: the newest"
          + " backup in the backup directory, and that in S3).") @Nullable String file)
      throws IOException, InterruptedException {
    verifier(options, reading).verify(Optional.ofNullable(file), !noVolumes);
  }

  @Command(name = "rehearse", mixinStandardHelpOptions = true, sortOptions = false, abbreviateSynopsis = true,
      description = "Restores a backup's store and volumes into temporary directories, checks them, and deletes them."
          + " The cluster keeps running with its own data.")
  void rehearse(@Mixin ServerOptions options, @Mixin ReadFlags reading,
      @Parameters(paramLabel = "FILE", arity = "0..1", description = "A file or an s3:// URL (default: the newest"
          + " backup in the backup directory).") @Nullable String file) throws IOException, InterruptedException {
    verifier(options, reading).rehearse(Optional.ofNullable(file));
  }

  private BackupVerifier verifier(ServerOptions options, ReadFlags reading) throws IOException {
    if (reading.token != null && options.givesPassphrase()) {
      throw new UserError("a backup has either a token or a passphrase: remove --token-file or --passphrase-file");
    }
    Logs.start("off", List.of(), false); // the store and the API client log
    var server = options.server(reading.kubeconfig);
    return new BackupVerifier(server, options.givesPassphrase() ? server.files().secret()
        : Optional.ofNullable(reading.token).map(BackupSecret::ofTokenFile), this::print);
  }

  @Command(name = "prune", mixinStandardHelpOptions = true, sortOptions = false, abbreviateSynopsis = true,
      description = "Deletes this server's oldest backups, down to --backup-keep. An intact one always stays.")
  void prune(@Mixin ServerOptions options, @Mixin WriteFlags changing) throws IOException, InterruptedException {
    saver(options, changing, true).prune(changing.timeout);
  }

  /** Runs {@code keelson backup save --before-upgrade}, but fails on a machine that is not a server. */
  public static void saveBeforeUpgrade(Consumer<String> out) throws IOException, InterruptedException {
    new BackupSaver(new ServerOptions().server(), false, out).save("upgrade", true, Duration.ofMinutes(30));
  }

  private BackupSaver saver(ServerOptions options, WriteFlags changing, boolean withVolumes) {
    Logs.start("off", List.of(), false); // the store and the API client log
    return new BackupSaver(options.server(changing.kubeconfig), withVolumes, this::print);
  }

  private void print(String line) {
    command().getOut().println(line);
  }

  private CommandLine command() {
    return requireNonNull(spec).commandLine();
  }
}
