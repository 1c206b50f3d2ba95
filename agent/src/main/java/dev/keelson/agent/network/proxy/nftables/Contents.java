package dev.keelson.agent.network.proxy.nftables;

import dev.keelson.agent.network.firewall.Container;

/** The element types of the proxy's nftables sets and maps. */
final class Contents {
  /** Maps a service address and port to its chain. */
  static final Container SERVICES = Container.map("ADDRESS . inet_proto . inet_service : verdict");

  /** Maps a node port to its chain. */
  static final Container NODE_PORTS = Container.map("inet_proto . inet_service : verdict");

  /** Maps a service address and port to one of its endpoints. */
  static final Container ENDPOINTS =
      Container.map("ADDRESS . inet_proto . inet_service : ADDRESS . inet_service");

  /** Maps a node port to one of its endpoints. */
  static final Container NODE_PORT_ENDPOINTS = Container.map("inet_proto . inet_service : ADDRESS . inet_service");

  /** The cluster IPs. Packets to them that were not translated are rejected. */
  static final Container ADDRESSES = Container.set("ADDRESS");

  /** Ports without endpoints, at addresses that others may use too. */
  static final Container REFUSED = Container.set("ADDRESS . inet_proto . inet_service");

  /** The local endpoints, as source and destination. A connection from a pod to itself needs masquerading. */
  static final Container HAIRPINS = Container.set("ADDRESS . ADDRESS");

  /** The clients of one endpoint, for session affinity. */
  static final Container CLIENTS = Container.memory("ADDRESS");

  private Contents() {}
}
