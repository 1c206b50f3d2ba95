package dev.keelson.agent.network.proxy.plan;

import dev.keelson.agent.network.address.Network;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Chooses the endpoints of a service by kube-proxy's rules for readiness, termination and topology hints. */
final class EndpointSelection {
  private EndpointSelection() {}

  /**
   * Returns the first of these that has a serving candidate: the reachable ones; the pods that this node itself finds
   * ready; and all, because the probes may be wrong.
   */
  static List<Candidate> corrected(List<Candidate> all, Set<Network> unreachable) {
    var reachable = reachable(all, unreachable);
    if (reachable.stream().anyMatch(Candidate::isServing)) {
      return reachable;
    }
    var own = all.stream().filter(Candidate::readyHere).map(Candidate::asReady).toList();
    return own.isEmpty() ? all : own;
  }

  private static List<Candidate> reachable(List<Candidate> all, Set<Network> unreachable) {
    if (unreachable.isEmpty()) {
      return all;
    }
    return all.stream().filter(candidate -> {
      var address = Network.of(InetAddress.ofLiteral(candidate.endpoint().address()));
      return unreachable.stream().noneMatch(network -> network.contains(address));
    }).toList();
  }

  /** Returns the endpoints in the whole cluster, narrowed by topology hints. */
  static List<ProxyEndpoint> clusterWide(Collection<Candidate> all, NodeLocation nodeLocation) {
    return usable(all, hintFilter(all.stream().filter(Candidate::ready).toList(), nodeLocation));
  }

  /** Returns the endpoints on this node, regardless of hints. */
  static List<ProxyEndpoint> local(Collection<Candidate> all) {
    return usable(corrected(all.stream().filter(candidate -> candidate.endpoint().local()).toList(), Set.of()),
        _ -> true);
  }

  /** Returns all serving endpoints, to which existing connections may continue. */
  static List<ProxyEndpoint> serving(Collection<Candidate> all) {
    return all.stream().filter(candidate -> candidate.isServing() || candidate.readyHere()).map(Candidate::endpoint)
        .distinct().sorted().toList();
  }

  /** Returns the ready endpoints, or if there are none, those that still respond while they terminate. */
  private static List<ProxyEndpoint> usable(Collection<Candidate> all, Predicate<Candidate> matchesHints) {
    var ready = all.stream().filter(Candidate::ready).filter(matchesHints);
    var chosen = ready.map(Candidate::endpoint).distinct().sorted().toList();
    return chosen.isEmpty()
        ? all.stream().filter(Candidate::ending).map(Candidate::endpoint).distinct().sorted().toList()
        : chosen;
  }

  /** Uses hints only if every endpoint has them and one is for this node or zone, or clients could get no endpoint. */
  private static Predicate<Candidate> hintFilter(List<Candidate> ready, NodeLocation nodeLocation) {
    if (hinted(ready, Candidate::nodes, nodeLocation.node())) {
      return candidate -> candidate.nodes().contains(nodeLocation.node());
    }
    if (!nodeLocation.zone().isEmpty() && hinted(ready, Candidate::zones, nodeLocation.zone())) {
      return candidate -> candidate.zones().contains(nodeLocation.zone());
    }
    return _ -> true;
  }

  private static boolean hinted(List<Candidate> ready, Function<Candidate, List<String>> hints, String name) {
    return ready.stream().noneMatch(candidate -> hints.apply(candidate).isEmpty())
        && ready.stream().anyMatch(candidate -> hints.apply(candidate).contains(name));
  }
}
