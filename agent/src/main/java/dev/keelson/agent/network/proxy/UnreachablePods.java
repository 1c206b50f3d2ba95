package dev.keelson.agent.network.proxy;

import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.agent.network.proxy.plan.ProxyEndpoint;
import dev.keelson.orchestrator.object.ObjectKey;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks the pod networks that this node cannot reach, and resets the connections to their endpoints. An endpoint that
 * a service no longer uses keeps its connections, as in Kubernetes, unless its node may be unable to close them. Only
 * the proxy's worker uses it.
 */
final class UnreachablePods {
  /** How long a recovered network is remembered: a rebooted machine responds before its old endpoints are removed. */
  private static final Duration RETENTION = Duration.ofMinutes(1);

  private final Conntrack conntrack;
  private final InstantSource clock;
  /** When each network was last unreachable, including those that still are. */
  private final Map<Network, Instant> lastUnreachable = new HashMap<>();
  private Set<Network> current = Set.of();
  private boolean grown;

  UnreachablePods(Conntrack conntrack, InstantSource clock) {
    this.conntrack = conntrack;
    this.clock = clock;
  }

  /** Sets the unreachable networks. */
  void update(Set<Network> unreachable) {
    var time = clock.instant();
    Stream.concat(current.stream(), unreachable.stream()).forEach(network -> lastUnreachable.put(network, time));
    lastUnreachable.values().removeIf(last -> last.plus(RETENTION).isBefore(time));
    grown |= !current.containsAll(unreachable);
    current = unreachable;
  }

  /** Call this after the rules of the change have been written, so that clients reconnect to other endpoints. */
  void disconnect(PlanChange change) throws InterruptedException {
    if (lastUnreachable.isEmpty() || (!grown && !withdrawsAny(change))) {
      return;
    }
    var used = endpoints(change.services());
    for (var family : lastUnreachable.keySet().stream().map(Network::family).distinct().toList()) {
      conntrack.disconnect(family, endpoint -> wasUnreachable(endpoint) && !used.contains(endpoint));
    }
    grown = false;
  }

  private boolean withdrawsAny(PlanChange change) {
    var kept = endpoints(change.next());
    return endpoints(change.former()).stream().anyMatch(each -> !kept.contains(each) && wasUnreachable(each));
  }

  private boolean wasUnreachable(InetSocketAddress endpoint) {
    return lastUnreachable.keySet().stream().anyMatch(network -> network.contains(Network.of(endpoint.getAddress())));
  }

  private static Set<InetSocketAddress> endpoints(Map<ObjectKey, List<PortPlan>> plans) {
    return PlanChange.flat(plans).stream().filter(plan -> plan.name().protocol().equals("tcp"))
        .flatMap(plan -> plan.answering().stream()).map(ProxyEndpoint::socketAddress).collect(Collectors.toSet());
  }
}
