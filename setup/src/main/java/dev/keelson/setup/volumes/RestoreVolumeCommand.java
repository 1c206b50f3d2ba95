package dev.keelson.setup.volumes;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.operations.backup.volume.VolumeFlags;
import dev.keelson.orchestrator.operations.restore.volume.BackupSelector;
import dev.keelson.orchestrator.operations.restore.volume.ClaimRestorer;
import dev.keelson.orchestrator.operations.restore.volume.MissingVolumes;
import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code keelson volumes restore}: restores the data of claims from backups, or from a copy on a node. */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    abbreviateSynopsis = true,
    description = {
        "Restores a claim's data from a backup, also if its machine is gone.",
        "Restarts the claim's pods. Data that it replaces is set aside, not deleted. If the command is interrupted, the"
            + " restore continues; run it again to follow it."
    })
final class RestoreVolumeCommand implements Callable<Integer> {
  @Spec
  private @Nullable CommandSpec spec;

  @ParentCommand
  private @Nullable VolumesCommand parent;

  @Parameters(paramLabel = "CLAIM", arity = "0..1", description = VolumesCommand.CLAIM_HELP)
  private @Nullable String claim;

  @Option(names = "--missing", description = "Instead of one claim, restore all whose data is on no running node.")
  private boolean missing;

  @Option(names = "--time", paramLabel = "TIME",
      description = "Use the newest backup up to this time, such as 2027-01-31T12:00:00Z (default: the newest).")
  private @Nullable String time;

  @Option(names = "--snapshot", paramLabel = "ID",
      description = "Use the backup with this snapshot, from \"keelson volumes backups\".")
  private @Nullable String snapshot;

  @Option(names = "--from-copy", paramLabel = "NODE[:PATH]",
      description = "Instead of a backup, use a copy that \"keelson volumes\" lists. The claim moves to that node.")
  private @Nullable String copy;

  @Option(names = "--allow-older", description = ServerVolumes.ALLOW_OLDER_HELP)
  private boolean allowsOlder;

  @Option(names = "--to", paramLabel = "NEW",
      description = "Create this claim, and leave the original alone (default: restore in place).")
  private @Nullable String into;

  @Option(names = "--node", paramLabel = "NODE",
      description = "The node that gets the data (default: the volume's, or else the one with the most room).")
  private @Nullable String node;

  @Option(names = "--backup-volumes-repository", paramLabel = "DIR|URL",
      converter = VolumeFlags.LocationConverter.class,
      description = "Location of the restic repositories (default: where the backup was saved).")
  private @Nullable String repository;

  @Option(names = "--config", paramLabel = "FILE", description = "Configuration file with the S3 settings (default:"
      + " /etc/keelson/config.yaml, unless --kubeconfig is given).")
  private @Nullable Path config;

  @Mixin
  private S3Flags s3 = new S3Flags();

  @Override
  public Integer call() throws IOException, InterruptedException {
    checkFlags();
    var volumes = requireNonNull(parent);
    var wanted = wanted();
    volumes.run(client -> {
      var restorer =
          new ClaimRestorer(client, s3.or(configured()), Optional.ofNullable(repository), allowsOlder, volumes::print);
      if (claim == null) {
        new MissingVolumes(restorer, SystemTime.CLOCK).restore();
        return;
      }
      var key = VolumesCommand.claim(claim, "default");
      if (copy != null) {
        restorer.adopt(key, copy);
      } else {
        restorer.restore(key, wanted, Optional.ofNullable(into).map(to -> VolumesCommand.claim(to, key.namespace())),
            node == null ? "" : VolumesCommand.node(node));
      }
    });
    return 0;
  }

  private void checkFlags() {
    if (missing && isAnyGiven(claim, time, snapshot, copy, into, node)) {
      throw usageError("--missing cannot be combined with CLAIM, --time, --snapshot, --from-copy, --to or --node");
    }
    if (!missing && claim == null) {
      throw usageError("give a claim, or --missing");
    }
    if (time != null && snapshot != null) {
      throw usageError("--time cannot be combined with --snapshot");
    }
    if (copy != null && (allowsOlder || isAnyGiven(time, snapshot, into, node, repository))) {
      throw usageError("--from-copy cannot be combined with --to, --node or flags that choose a backup");
    }
  }

  private static boolean isAnyGiven(@Nullable String... values) {
    return Stream.of(values).anyMatch(Objects::nonNull);
  }

  private ParameterException usageError(String text) {
    return new ParameterException(requireNonNull(spec).commandLine(), text);
  }

  private BackupSelector wanted() {
    if (snapshot != null) {
      return VolumesCommand.snapshot(snapshot);
    }
    try {
      return time == null ? new BackupSelector.Newest()
          : new BackupSelector.Until(OffsetDateTime.parse(time).toInstant());
    } catch (DateTimeParseException malformed) {
      throw new UserError("--time=" + time + " is not a time with a zone: write it as 2027-01-31T12:00:00Z", malformed);
    }
  }

  /** Reads the S3 settings. Skips this server's file with --kubeconfig, to keep credentials from other clusters. */
  private S3Flags configured() {
    return Optional.ofNullable(config).or(() -> Optional.of(MachineLayout.SYSTEM.config())
            .filter(defaultConfig -> !requireNonNull(parent).namesCluster() && Files.isReadable(defaultConfig)))
        .map(ServerVolumes::s3Settings).orElseGet(S3Flags::new);
  }
}
