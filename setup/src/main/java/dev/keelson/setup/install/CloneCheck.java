package dev.keelson.setup.install;

import dev.keelson.agent.node.StoredRegistration;
import dev.keelson.base.UserError;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Distinguishes a machine with a cloned disk from one whose address has changed. Both lack their configured address,
 * but a clone finds the original still running there.
 */
public final class CloneCheck {
  private CloneCheck() {}

  /**
   * Returns the name of the machine that this one is a clone of. Unless the agent has already detected the clone, this
   * needs a running original and a valid configuration.
   */
  public static Optional<String> original(MachineLayout layout, Path agentData)
      throws IOException, InterruptedException {
    var recorded = StoredRegistration.refusedAsCloneOf(agentData);
    if (recorded.isPresent()) {
      return recorded;
    }
    try (var cluster = new ApiCluster()) {
      return original(layout, new LinuxHost(), cluster).map(Identity::name);
    } catch (UserError invalid) {
      return Optional.empty();
    }
  }

  static void refuseClone(MachineLayout layout, Host host, Cluster cluster) throws IOException, InterruptedException {
    var original = original(layout, host, cluster);
    if (original.isPresent()) {
      throw new UserError(StoredRegistration.cloneMessage(original.get().name(), original.get().address()));
    }
  }

  private static Optional<Identity> original(MachineLayout layout, Host host, Cluster cluster)
      throws IOException, InterruptedException {
    var config = MachineConfig.read(layout);
    var own = host.addresses();
    var identity = Identity.fromConfig(config).filter(configured -> !Identity.isOwn(own, configured.address()));
    if (identity.isEmpty()) {
      return identity;
    }
    var files = MachineFiles.of(layout, config);
    return cluster.servesAsNode(files, identity.get(), config.agentPort()) || cluster.runsMemberElsewhere(files, own)
        ? identity : Optional.empty();
  }
}
