package dev.keelson.agent.network.selftest;

import dev.keelson.agent.linux.NetworkNamespace;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.address.Network;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Settings of the self-test.
 *
 * @param configuration the CNI configuration by which pods are attached
 * @param addressStores where the CNI plugin host-local has a directory for each network
 * @param failureMarker a file that exists while a failure is reported, for the next agent
 * @param scope called before each round
 * @param tools runs programs in the node's network namespace
 */
public record SelfTestSettings(Path configuration, Path addressStores, Path failureMarker, Optional<Dns> dns,
    Supplier<Scope> scope, Timing timing, Tools tools) {
  /**
   * The node's DNS server.
   *
   * @param address where the server listens; pods query port 53 of that IP address
   * @param nodeSockets opens sockets in the node's network namespace
   */
  public record Dns(InetSocketAddress address, String domain, NetworkNamespace.Work<DatagramChannel> nodeSockets) {}

  /**
   * The checks that apply to this cluster.
   *
   * @param checks none if another program provides the pod network
   * @param clusterNetworks the cluster's pod CIDRs, for firewall commands; empty if they are unknown
   */
  public record Scope(Set<Check> checks, List<Network> clusterNetworks) {}

  /**
   * When rounds run. After each failed round the timeout doubles, from 125 ms to 4 s.
   *
   * @param period the time between rounds that pass
   * @param failuresMax the number of consecutive failed rounds after which a failure is reported
   */
  public record Timing(Duration period, int failuresMax) {
    /** Eight rounds take 16 s or more, in which the agent restores flushed rules and restarts its DNS server. */
    public static final Timing DEFAULT = new Timing(Duration.ofSeconds(10), 8);
  }
}
