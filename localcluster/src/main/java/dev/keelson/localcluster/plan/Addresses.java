package dev.keelson.localcluster.plan;

/**
 * The addresses of a local cluster in one IP family. Nodes count from 0.
 *
 * @param prefix the text that precedes the last number of each address on the hub's bridge
 * @param length the prefix length of that network
 */
public record Addresses(String prefix, int length, String pods, String services) {
  /** {@code network} is the value of {@link Setting#NETWORK}. */
  static Addresses ipv4(String network) {
    return network.isEmpty() ? new Addresses("10.89.0.", 24, "10.244.0.0/16", "10.96.0.0/12")
        : new Addresses(network + ".0.", 24, network + ".64.0/18", network + ".128.0/17");
  }

  static Addresses ipv6(String network) {
    var base = "fd00:" + (network.isEmpty() ? "10.89" : network).replace('.', ':');
    return new Addresses(base + "::", 64, base + ":100::/56", base + ":200::/112");
  }

  public String hub() {
    return prefix + 1;
  }

  public String machine() {
    return prefix + 2;
  }

  public String node(int index) {
    return prefix + (11 + index);
  }

  String nodeCidr() {
    return prefix + "0/" + length;
  }

  String loadBalancerRange() {
    return prefix + "200-" + prefix + "250";
  }

  boolean isIpv6() {
    return prefix.contains(":");
  }
}
