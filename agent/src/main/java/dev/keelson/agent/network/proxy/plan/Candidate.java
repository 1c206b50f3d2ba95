package dev.keelson.agent.network.proxy.plan;

import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.types.discovery.v1.Endpoint;
import dev.keelson.orchestrator.types.discovery.v1.ForNode;
import dev.keelson.orchestrator.types.discovery.v1.ForZone;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An endpoint of an endpoint slice, with everything that decides whether it is used.
 *
 * @param readyHere whether this node runs its pod and finds it ready, whatever the slice says
 */
record Candidate(
    ProxyEndpoint endpoint, boolean ready, boolean ending, boolean readyHere, List<String> zones, List<String> nodes) {
  /** Returns empty if the endpoint has no address of this family. */
  static Optional<Candidate> of(
      Endpoint endpoint, int port, Family family, NodeLocation nodeLocation, Set<PodAddress> readyHere) {
    var conditions = endpoint.conditions();
    boolean ready = conditions.ready().orElse(true);
    boolean serving = conditions.serving().orElse(ready);
    boolean terminating = conditions.terminating().orElse(false);
    var hints = endpoint.hints();
    boolean local = endpoint.nodeName().orElse("").equals(nodeLocation.node());
    var first = endpoint.addresses().isEmpty() ? "" : endpoint.addresses().getFirst();
    return IpSyntax.parse(first).filter(address -> Family.of(address) == family)
        .map(address -> new Candidate(new ProxyEndpoint(IpSyntax.text(address), port, local),
            ready, serving && terminating,
            local && !terminating && readyHere.contains(new PodAddress(endpoint.targetRef().uid(), first)),
            hints.forZones().stream().map(ForZone::name).toList(),
            hints.forNodes().stream().map(ForNode::name).toList()));
  }

  boolean isServing() {
    return ready || ending;
  }

  Candidate asReady() {
    return new Candidate(endpoint, true, false, readyHere, zones, nodes);
  }
}
