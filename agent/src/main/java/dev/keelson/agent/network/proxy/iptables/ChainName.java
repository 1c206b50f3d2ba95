package dev.keelson.agent.network.proxy.iptables;

import dev.keelson.agent.network.proxy.plan.ProxyEndpoint;
import dev.keelson.base.Sha256;

/** Names chains as kube-proxy does: with a hash, because a name may have at most 28 characters. */
final class ChainName {
  private static final String BASE_32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
  private static final int DIGITS = 16;

  private ChainName() {}

  /**
   * Returns the name of a chain for a service port.
   *
   * @param kind {@code SVC}, {@code FW} or {@code XLB}
   * @param port the port's name as it appears in rule comments
   */
  static String of(String kind, String port, String protocol) {
    return "KUBE-" + kind + "-" + digest(port + protocol);
  }

  static String of(String port, String protocol, ProxyEndpoint endpoint) {
    return "KUBE-SEP-" + digest(port + protocol + endpoint);
  }

  private static String digest(String text) {
    var bytes = Sha256.of(text);
    var name = new StringBuilder();
    for (int bit = 0; name.length() < DIGITS; bit += 5) {
      int pair = ((bytes[bit / 8] & 0xff) << 8) | (bytes[bit / 8 + 1] & 0xff);
      name.append(BASE_32.charAt((pair >> (11 - bit % 8)) & 31));
    }
    return name.toString();
  }
}
