package dev.keelson.orchestrator.endpoint.proxy;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.relay.Backend;
import dev.keelson.orchestrator.relay.Backend.Role;
import dev.keelson.orchestrator.relay.Destination;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeStatus;
import java.util.List;

/** Finds the addresses of the nodes' agents (kubelet's NodeConnectionInfoGetter). Some nodes have none. */
public final class NodeDestinations {
  private static final int KUBELET_PORT = 10_250;
  private static final int PORT_MAX = 65_535;

  private final Lookup lookup;
  private final List<String> addressTypes;

  /** @param addressTypes {@code --kubelet-preferred-address-types}, the preferred one first */
  public NodeDestinations(Lookup lookup, List<String> addressTypes) {
    this.lookup = lookup;
    this.addressTypes = List.copyOf(addressTypes);
  }

  /** Returns a destination at a node's agent, for a request that this server builds itself. */
  public Destination of(String node, String target) {
    return new Destination(agent(node, find(node), Role.AGENT), target);
  }

  /** Returns where a user's proxy request goes. Any process may listen on other ports, so they count as pods. */
  Destination proxied(ProxyName node, String target) {
    var object = find(node.name());
    var status = object.status();
    var backend = node.port().isEmpty() || parsePort(node.port()) == agentPort(status)
        ? agent(node.name(), object, Role.PROXIED_AGENT)
        : new Backend(Role.POD, node.secure(), address(status), parsePort(node.port()));
    return new Destination(backend, target);
  }

  private static int parsePort(String port) {
    if (!port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > PORT_MAX) {
      throw Refusals.badRequest("invalid port \"" + port + "\": give a number from 1 to " + PORT_MAX);
    }
    return Integer.parseInt(port);
  }

  private Node find(String node) {
    return lookup.findOrRead(Node.TYPE, "", node).orElseThrow(() -> Refusals.notFound("", "nodes", node));
  }

  /** Returns the agent's port; negative if the agent does not listen. */
  private static int agentPort(NodeStatus status) {
    int port = status.daemonEndpoints().kubeletEndpoint().port();
    return port == 0 ? KUBELET_PORT : port;
  }

  private Backend agent(String node, Node object, Role role) {
    var status = object.status();
    int port = agentPort(status);
    if (port < 0) {
      throw Refusals.unavailable("the agent of node \"" + node + "\" does not listen on a port,"
          + " so logs, exec and port-forward are unavailable");
    }
    var verifiable = object.annotation(NodeCredentials.VERIFIABLE).equals("true");
    return new Backend(role, true, address(status), port, verifiable, node);
  }

  private String address(NodeStatus status) {
    for (var type : addressTypes) {
      for (var address : status.addresses()) {
        if (address.type().equals(type)) {
          return address.address();
        }
      }
    }
    throw Refusals.internal("no preferred addresses found; known addresses: " + status.addresses().json());
  }
}
