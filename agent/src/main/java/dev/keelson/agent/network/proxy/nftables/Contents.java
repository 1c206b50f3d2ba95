package dev.keelson.agent.network.proxy.nftables;

import dev.keelson.agent.network.firewall.Container;

/** The elements of the sets and maps of services. */
final class Contents {
  /** Which chain leads on the packets for an address and port. */
  static final Container SERVICES = Container.map("ADDRESS . inet_proto . inet_service : verdict");

  /** The same for ports of the node. */
  static final Container NODE_PORTS = Container.map("inet_proto . inet_service : verdict");

  /** One of the endpoints of each address and port. */
  static final Container ENDPOINTS =
      Container.map("ADDRESS . inet_proto . inet_service : ADDRESS . inet_service");

  /** The same for ports of the node. */
  static final Container NODE_PORT_ENDPOINTS = Container.map("inet_proto . inet_service : ADDRESS . inet_service");

  /** Addresses that only services have: whatever is not led on is refused. */
  static final Container ADDRESSES = Container.set("ADDRESS");

  /** Ports without endpoints, at addresses that others may use too. */
  static final Container REFUSED = Container.set("ADDRESS . inet_proto . inet_service");

  /** Endpoints of this node, each beside itself: it may be led to itself, and has to see another's address then. */
  static final Container HAIRPINS = Container.set("ADDRESS . ADDRESS");

  /** The endpoint of each client, for session affinity. */
  static final Container CLIENTS = Container.memory("ADDRESS");

  private Contents() {}
}
