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
import dev.keelson.orchestrator.operations.restore.volume.MissingVolumes;
import dev.keelson.orchestrator.operations.restore.volume.RestoredBackup;
import dev.keelson.orchestrator.operations.restore.volume.Restoring;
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

  /** Tells later restores of volumes which backup the store comes from. */
  public static void note(Manifest restored) throws IOException {
    var kubeconfig = Installation.read(MachineLayout.SYSTEM).adminKubeconfig();
    try (var server = ServerRing.read(List.of(kubeconfig), "keelson")) {
      new RestoredBackup(new RestClient(server)).record(restored);
    } catch (Refusal | Unreachable failed) {
      throw new UserError("the cluster is restored, but does not respond (" + Causes.of(failed) + "): check it with"
          + " \"keelson status\", and run \"keelson volumes restore --missing\"", failed);
    }
  }

  /** The last step of a cluster's restore. {@code s3} overrides the settings, and {@code base} recorded locations. */
  public static void restoreMissing(S3Flags s3, Optional<String> base, boolean allowsOlder, Consumer<String> out)
      throws IOException, InterruptedException {
    var layout = MachineLayout.SYSTEM;
    var settings = s3.or(s3Settings(layout.config()));
    try (var server = ServerRing.read(List.of(Installation.read(layout).adminKubeconfig()), "keelson")) {
      new MissingVolumes(new Restoring(new RestClient(server), settings, base, allowsOlder, out), SystemTime.CLOCK)
          .restore();
    } catch (Refusal | Unreachable failed) {
      throw new UserError("the cluster is restored, but not its volumes (" + Causes.of(failed) + "): run \"keelson"
          + " volumes restore --missing\"", failed);
    }
  }

  static S3Flags s3Settings(Path config) {
    var settings = MachineConfig.read(config);
    settings.check(Program.SERVER);
    return ScheduleFlags.among(settings.flags(Program.SERVER)).targets().s3();
  }
}
