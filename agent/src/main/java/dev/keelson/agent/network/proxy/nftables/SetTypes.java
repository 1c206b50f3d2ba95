package dev.keelson.agent.network.proxy.nftables;

import dev.keelson.agent.network.firewall.NftSet;

/** The element types of the proxy's nftables sets and maps. */
final class SetTypes {
  /** Maps a service address and port to its chain. */
  static final NftSet SERVICES = NftSet.map("ADDRESS . inet_proto . inet_service : verdict");

  /** Maps a node port to its chain. */
  static final NftSet NODE_PORTS = NftSet.map("inet_proto . inet_service : verdict");

  /** Maps a service address and port to one of its endpoints. */
  static final NftSet ENDPOINTS =
      NftSet.map("ADDRESS . inet_proto . inet_service : ADDRESS . inet_service");

  /** Maps a node port to one of its endpoints. */
  static final NftSet NODE_PORT_ENDPOINTS = NftSet.map("inet_proto . inet_service : ADDRESS . inet_service");

  /** The cluster IPs. Packets to them that were not translated are rejected. */
  static final NftSet ADDRESSES = NftSet.set("ADDRESS");

  /** Ports without endpoints, at addresses that others may use too. */
  static final NftSet REFUSED = NftSet.set("ADDRESS . inet_proto . inet_service");

  /** The local endpoints, as source and destination. A connection from a pod to itself needs masquerading. */
  static final NftSet HAIRPINS = NftSet.set("ADDRESS . ADDRESS");

  /** The clients of one endpoint, for session affinity. */
  static final NftSet CLIENTS = NftSet.dynamicSet("ADDRESS");

  private SetTypes() {}
}
