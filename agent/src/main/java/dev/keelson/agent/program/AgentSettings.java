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
 * Settings of an agent.
 *
 * @param data where everything of it is: papers, pods' volumes, images
 * @param addresses of the node, by which others reach it: one, or one of each kind of IP
 * @param runtime the socket of a container runtime that somebody else looks after
 * @param imageDirectory contains image archives
 * @param manifests of static pods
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

  /** The usual one. */
  String address() {
    return addresses.getFirst();
  }

  /** All but {@code options} are for a containerd of our own. */
  record Containers(
      String pauseImage, String ociRuntime, RegistryHosts registries, DropIns dropIns, RuntimeOptions options) {}

  /**
   * What the node needs to know of its cluster.
   *
   * @param kubeconfigs of its servers
   * @param dns the address of cluster DNS, on this node too; empty for none
   * @param proxyMode which kind of rules the proxy writes
   * @param chains their layout in the mode iptables
   */
  record Cluster(List<Path> kubeconfigs, KnownServers servers, String dns, String domain, NodeResolvers resolvers,
      ProxySettings.Mode proxyMode, Layout chains, OptionalInt podMtu) {}
}
