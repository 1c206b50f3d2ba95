package dev.keelson.agent.network.peer;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.address.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps one {@link ProbeListener} for each pod network of this node. The monitor's worker owns it. */
final class ProbeListeners implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProbeListeners.class);

  private final Tools tools;
  private final Map<Network, ProbeListener> open = new HashMap<>();
  private List<Network> wanted = List.of();
  /** The addresses that may connect. The listeners' workers read this field. */
  private volatile Set<InetAddress> gateways = Set.of();

  ProbeListeners(Tools tools) {
    this.tools = tools;
  }

  /** @param all the pod networks of the cluster, whose gateways may connect */
  void setNetworks(List<Network> own, List<Network> all) {
    wanted = own;
    gateways = all.stream().map(Network::gateway).collect(Collectors.toSet());
    for (var former : open.keySet().stream().filter(network -> !own.contains(network)).toList()) {
      Optional.ofNullable(open.remove(former)).ifPresent(ProbeListener::close);
    }
  }

  /** Returns whether all are open. The bridge gets its address from the self-test, or with the first pod. */
  boolean open() {
    for (var network : wanted) {
      try {
        if (!open.containsKey(network)) {
          open.put(network, ProbeListener.start(network.gateway(), from -> gateways.contains(from), tools));
        }
      } catch (IOException failed) {
        LOG.debug("Failed to listen for probes in {}; will retry: {}", network, failed.toString());
      }
    }
    return open.size() == wanted.size();
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  @Override
  public void close() {
    open.values().forEach(ProbeListener::close);
  }
}
