package dev.keelson.setup.install;

import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.setup.config.MachineConfig;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/**
 * The desired state of the machine. It is complete and checked before anything is changed.
 *
 * @param stored the configuration on disk
 * @param config the configuration to write
 * @param cluster the cluster to join; empty for init, and when the same join is repeated
 * @param serverToken the server token, if the machine is a server
 * @param replacement what is moved aside first; the programs are then restarted in any case
 */
record Plan(Action action, Role role, Identity identity, MachineConfig stored, MachineConfig config, MachineFiles files,
    Optional<Cluster.Verified> cluster, Optional<JoinToken> serverToken, Optional<Replacement> replacement) {
  static final String VIRTUAL_ADDRESS = "api-virtual-address";

  static String apiPort(MachineConfig config) {
    return config.server("secure-port").orElse("6443");
  }

  String command() {
    return action.command(role);
  }

  /** Whether the machine has a member of the store, and keeps it. */
  boolean keepsMember() {
    return files.hasMember() && replacement.filter(each -> each.parts().contains(Replacement.Part.MEMBER)).isEmpty();
  }

  List<String> peerUrls() {
    return config.member().cluster().peerUrls();
  }

  InetSocketAddress apiListener() {
    return new InetSocketAddress(config.server("bind-address").orElse("0.0.0.0"), Integer.parseInt(apiPort(config)));
  }

  /** Where other machines join: the virtual address if there is one. */
  String joinUrl() {
    return Identity.url(config.server(VIRTUAL_ADDRESS).orElse(identity.advertised()), apiPort(config));
  }
}
