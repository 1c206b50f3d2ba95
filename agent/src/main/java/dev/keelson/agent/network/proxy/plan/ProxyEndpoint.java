package dev.keelson.agent.network.proxy.plan;

import dev.keelson.agent.network.firewall.Family;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;

/** An endpoint to which the proxy sends packets. It is {@code local} if it is on this node. */
public record ProxyEndpoint(String address, int port, boolean local) implements Comparable<ProxyEndpoint> {
  private static final Comparator<ProxyEndpoint> ORDER =
      Comparator.comparing(ProxyEndpoint::address).thenComparingInt(ProxyEndpoint::port)
      .thenComparing(ProxyEndpoint::local);

  @Override
  public int compareTo(ProxyEndpoint other) {
    return ORDER.compare(this, other);
  }

  /** Returns {@code 10.0.0.1:80} or {@code [fd00::1]:80}. */
  @Override
  public String toString() {
    return (Family.of(address) == Family.IPV4 ? address : "[" + address + "]") + ":" + port;
  }

  public InetSocketAddress socketAddress() {
    return new InetSocketAddress(InetAddress.ofLiteral(address), port);
  }
}
