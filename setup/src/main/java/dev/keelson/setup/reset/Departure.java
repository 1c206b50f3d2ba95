package dev.keelson.setup.reset;

import dev.keelson.agent.node.StoredRegistration;
import dev.keelson.api.etcd.member.DataDirectory;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.pki.Kubeconfig;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.setup.remove.Removal;
import dev.keelson.setup.status.Installation;
import dev.keelson.setup.status.Servers;
import dev.keelson.setup.status.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.function.Consumer;

/** Takes a server that is being reset out of its cluster: a member that is gone still counts for the majority. */
record Departure(Installation installation, Consumer<String> progress) {
  /** Tries to leave, and prints what is left to do. Never fails, because a reset must work in a broken cluster. */
  void run() throws InterruptedException {
    if (Files.exists(installation.agentData().resolve(StoredRegistration.REMOVED_FILE))) {
      return;
    }
    try {
      var member = memberId();
      if (member.isPresent()) {
        leave(member.get());
      } else if (!installation.membership().kubeconfigs().isEmpty()
          && !Files.exists(installation.adminKubeconfig())) {
        // A node may not delete itself.
        Kubeconfig.read(installation.membership().kubeconfigs().getFirst()).ifPresent(config -> progress.accept(
            "The cluster still lists this node; run \"keelson remove " + config.user().replace("system:node:", "")
                + "\" on a server."));
      }
    } catch (IOException | DirectoryException damaged) {
      progress.accept("If this machine belongs to a cluster that keeps running, run \"keelson remove NAME\" on a"
          + " server.");
    }
  }

  private Optional<String> memberId() throws DirectoryException {
    return DataDirectory.unlocked(installation.serverData()).identity()
        .map(identity -> Long.toHexString(identity.memberId()));
  }

  private void leave(String memberId) throws InterruptedException {
    var uid = installation.agentData().resolve(StoredRegistration.UID_FILE);
    try (var servers = new Target.Server(installation).open(Servers.LONG_TIMEOUT)) {
      new Removal(servers, SystemTime.CLOCK, progress)
          .leave(memberId, Files.exists(uid) ? Files.readString(uid).strip() : "");
    } catch (IOException | UserError | Refusal | Unreachable failed) {
      progress.accept("Could not leave the cluster: " + String.valueOf(failed.getMessage()).replaceFirst(";[^;]*$", "")
          + ".");
      progress.accept("If other servers keep running, run \"keelson remove " + memberId + "\" on one of them.");
    }
  }
}
