package dev.keelson.agent.program;

import dev.keelson.agent.network.proxy.ProxySettings;
import dev.keelson.agent.network.proxy.iptables.Layout;
import dev.keelson.agent.node.InitialTaint;
import dev.keelson.agent.node.join.KnownServers;
import dev.keelson.agent.pod.environment.NodeResolvers;
import dev.keelson.agent.runtime.containerd.DropIns;
import dev.keelson.agent.runtime.containerd.RegistryHosts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * The settings of an agent.
 *
 * @param data the data directory, with credentials, pod volumes and images
 * @param addresses the node's IP addresses, at most one per IP family
 * @param runtime the socket of an external container runtime
 * @param imageDirectory the directory of image archives
 * @param manifests the directory of static pod manifests
 * @param flags the values of all flags, without credentials
 */
record AgentSettings(
    Path data, String name, List<String> addresses, ExternalAddresses external, int port,
    Optional<Path> runtime, Containers containers,
    Path imageDirectory, Cluster cluster, Optional<Path> manifests, Map<String, String> labels,
    List<InitialTaint> taints,
    String providerId, Limits limits, CgroupFlags cgroups, VolumeFlags volumes, Supplier<Map<String, String>> flags) {
  AgentSettings {
    addresses = List.copyOf(addresses);
  }

  /** Returns the primary address. */
  String address() {
    return addresses.getFirst();
  }

  /** The container runtime's settings. All but {@code options} apply only to the agent's own containerd. */
  record Containers(
      String pauseImage, String ociRuntime, RegistryHosts registries, DropIns dropIns, RuntimeOptions options) {}

  /**
   * The settings that concern the cluster.
   *
   * @param dns the address of cluster DNS, which this node serves too; empty for none
   * @param chains the layout of the proxy's chains in iptables mode
   */
  record Cluster(List<Path> kubeconfigs, KnownServers servers, String dns, String domain, NodeResolvers resolvers,
      ProxySettings.Mode proxyMode, Layout chains, OptionalInt podMtu) {}
}
