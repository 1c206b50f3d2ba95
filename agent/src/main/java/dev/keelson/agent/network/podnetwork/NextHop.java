package dev.keelson.agent.network.podnetwork;

/**
 * The route to the pods of another node.
 *
 * @param gateway that node's address, or in the kernel's table the {@linkplain Tunnel#hop hop} there
 * @param tunnelled whether packets go through VXLAN
 */
record NextHop(String gateway, boolean tunnelled) {
  /** The route into the WireGuard device, which chooses the node itself. */
  static final NextHop ENCRYPTED = new NextHop("", false);

  /** Returns the route as it appears in the kernel's table. */
  NextHop asInKernel() {
    return tunnelled ? new NextHop(Tunnel.hop(gateway), true) : this;
  }
}
