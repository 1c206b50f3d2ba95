package dev.keelson.setup.volumes;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.operations.backup.ScheduleFlags;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.operations.restore.volume.ClaimRestorer;
import dev.keelson.orchestrator.operations.restore.volume.MissingVolumes;
import dev.keelson.orchestrator.operations.restore.volume.RestoredBackup;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Installation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Restores volumes with the settings and credentials of the server on this machine. */
public final class ServerVolumes {
  public static final String ALLOW_OLDER_HELP = "Accept older data: the next older snapshot if the chosen one is gone,"
      + " earlier ones for an incomplete backup, and a backup although a node may have a newer copy.";

  private ServerVolumes() {}

  /** Records in the cluster which backup its store comes from, for later restores of volumes. */
  public static void recordBackup(Manifest restored, Consumer<String> out) throws IOException {
    var kubeconfig = Installation.read(MachineLayout.SYSTEM).adminKubeconfig();
    try (var server = ServerRing.read(List.of(kubeconfig), "keelson")) {
      recordBackup(new RestClient(server), restored, out);
    }
  }

  /** After a disaster, an admission webhook that is down may refuse the write. */
  static void recordBackup(RestClient client, Manifest restored, Consumer<String> out) {
    try {
      new RestoredBackup(client).record(restored);
    } catch (Refusal | Unreachable failed) {
      out.accept("Warning: failed to note the backup in the cluster (" + Causes.of(failed) + "). A later \"keelson"
          + " volumes restore --missing\" takes each volume's newest snapshot, even if this backup lacks the volume.");
    }
  }

  /** Restores missing volumes after a cluster's restore. {@code s3} and {@code base} override the stored locations. */
  public static void restoreMissing(Manifest restored, S3Flags s3, Optional<String> base, boolean allowsOlder,
      Consumer<String> out) throws IOException, InterruptedException {
    var layout = MachineLayout.SYSTEM;
    var settings = s3.or(s3Settings(layout.config()));
    try (var server = ServerRing.read(List.of(Installation.read(layout).adminKubeconfig()), "keelson")) {
      new MissingVolumes(new ClaimRestorer(new RestClient(server), settings, base, allowsOlder, out), SystemTime.CLOCK,
          Optional.of(restored)).restore();
    } catch (Refusal | Unreachable failed) {
      throw new UserError("the cluster is restored, but not its volumes (" + Causes.of(failed) + "): run \"keelson"
          + " volumes restore --missing\"", failed);
    }
  }

  static S3Flags s3Settings(Path config) {
    var settings = MachineConfig.read(config);
    settings.check(Program.SERVER);
    return ScheduleFlags.parseFrom(settings.flags(Program.SERVER)).targets().s3();
  }
}
