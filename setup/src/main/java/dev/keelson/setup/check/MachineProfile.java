package dev.keelson.setup.check;

import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The role and the settings of a machine, which determine what the checks require.
 *
 * @param config its configuration, as it is or will be written
 * @param shared the settings that are equal on all servers of its cluster, as far as they are known
 * @param data the data directory of each program that it runs
 * @param configured the programs that init or join have set up before
 * @param address the node's address; empty if it has none
 */
public record MachineProfile(MachineRole use, MachineConfig config, Map<String, String> shared, Map<Program, Path> data,
    Set<Program> configured, Optional<String> address, Peers peers) {
  public static final String DEFAULT_POD_RANGE = "10.64.0.0/11";

  public enum MachineRole {
    NODE,
    SERVER,
    WITNESS,
    /** Not set up, and no role was named: what only a server needs is a warning. */
    UNDECIDED
  }

  /**
   * The servers that the machine must reach, as URLs of their API.
   *
   * @param given the URLs that the user gave, which may be load balancers
   * @param members the URLs that the cluster reports
   * @param verified whether one of {@code given} has just answered, and its clock was compared
   */
  public record Peers(List<String> given, List<String> members, boolean verified) {
    public static final Peers NONE = new Peers(List.of(), List.of(), false);
  }

  boolean mayBeServer() {
    return use != MachineRole.NODE;
  }

  /** Whether it certainly has a member of the store. */
  boolean hasMember() {
    return use == MachineRole.SERVER || use == MachineRole.WITNESS;
  }

  boolean isWitness() {
    return use == MachineRole.WITNESS;
  }

  /** A setting of the whole cluster. */
  Optional<String> clusterSetting(String key) {
    return Optional.ofNullable(shared.get(key)).filter(value -> !value.isEmpty()).or(() -> config.server(key));
  }

  String podNetwork() {
    return isWitness() ? "none" : clusterSetting("pod-network").orElse("auto").toLowerCase(Locale.ROOT);
  }

  boolean hasPodNetwork() {
    return !podNetwork().equals("none");
  }

  List<String> podRanges() {
    return List.of(clusterSetting("cluster-cidr").orElse(DEFAULT_POD_RANGE).split(",", -1));
  }

  boolean hasOwnRuntime() {
    return config.agent("runtime-endpoint").isEmpty();
  }

  String ociRuntime() {
    return config.agent("oci-runtime").orElse("runc");
  }

  int agentPort() {
    return config.agentPort();
  }

  int apiPort() {
    return Integer.parseInt(config.server("secure-port").orElse("6443"));
  }

  List<Integer> peerPorts() {
    return config.member().member().peerPlaces().stream().map(listener -> listener.address().getPort()).distinct()
        .toList();
  }

  /** The UDP port of pod traffic between nodes; empty without a tunnel. */
  Optional<Integer> tunnelPort() {
    return Optional.ofNullable(Map.of("auto", 8472, "vxlan", 8472, "wireguard", 8473).get(podNetwork()));
  }
}
