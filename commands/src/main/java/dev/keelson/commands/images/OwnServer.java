package dev.keelson.commands.images;

import dev.keelson.base.UserError;
import dev.keelson.localcluster.DirectoryOption;
import dev.keelson.localcluster.images.ClusterImages;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.files.FileCatalog;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Installation;
import dev.keelson.setup.status.Servers;
import java.io.IOException;
import java.nio.file.Files;

/** Runs a command against the whole cluster if this machine is one of its servers. */
final class OwnServer {
  private OwnServer() {}

  @FunctionalInterface
  interface Action {
    void run(ClusterImages images) throws IOException, InterruptedException;
  }

  /** Returns false, without running the action, if the command is for a local cluster or for this node alone. */
  static boolean run(DirectoryOption directory, Action action) throws IOException, InterruptedException {
    if (Targets.isLocalClusterInUse(directory)) {
      return false;
    }
    var installation = Installation.read(MachineLayout.SYSTEM);
    if (!Files.isReadable(installation.adminKubeconfig()) || MachineConfig.read(MachineLayout.SYSTEM).isWitness()) {
      return false;
    }
    var machine = Targets.machine(MachineLayout.SYSTEM);
    var config = Kubeconfig.read(installation.adminKubeconfig());
    try (var api = HttpsTransport.withLongTimeouts(config, "keelson", Servers.LONG_TIMEOUT)) {
      if (machine.isPresent() && !isAvailable(api)) {
        return false;
      }
      action.run(new ClusterImages(api, installation.serverData().resolve(Installation.IMAGE_SCRATCH), machine,
          System.out::println, System.err::println));
      return true;
    } catch (Refusal | Unreachable failed) {
      throw new UserError("a request to this server failed (" + failed.getMessage() + "): check \"keelson status\","
          + " and run the command again", failed);
    }
  }

  private static boolean isAvailable(Transport api) {
    try {
      var _ = new FileCatalog(new RestClient(api)).snapshot();
      return true;
    } catch (Refusal | Unreachable failed) {
      System.err.println("warning: acting on this machine only, because its server is not available ("
          + failed.getMessage() + "); run the command again later to reach the other nodes");
      return false;
    }
  }
}
