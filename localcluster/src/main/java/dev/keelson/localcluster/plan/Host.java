package dev.keelson.localcluster.plan;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The machine that a local cluster runs on.
 *
 * @param programs the installed ones among {@link Prerequisites#programs}
 */
public record Host(
    boolean isRoot, boolean allowsNamespaces, Set<String> programs, Product product, Network network,
    Firewall firewall) {

  public Host with(Firewall newer) {
    return new Host(isRoot, allowsNamespaces, programs, product, network, newer);
  }

  /**
   * The installed program.
   *
   * @param hubCommand starts the forwarder, given the cluster's directory
   */
  public record Product(Path home, Path javaHome, List<String> hubCommand) {
    String program() {
      return home.resolve("bin/keelson").toString();
    }
  }

  /**
   * The machine's network.
   *
   * @param routes the lines of {@code ip -4 route}
   * @param takenPorts the ports in use, each with the process that listens on it, or "" if that is unknown
   * @param resolverFiles the contents of {@code resolv.conf} and of the files that list the upstreams of local
   *     resolvers
   */
  public record Network(
      boolean hasIpv6, List<String> routes, Map<Integer, String> takenPorts, List<String> resolverFiles) {}

  /**
   * The machine's settings for packet forwarding.
   *
   * @param tables the names of nftables' tables of the family ip
   * @param forwardRules the lines of {@code iptables -S FORWARD}
   */
  public record Firewall(boolean forwards, Set<String> tables, List<String> forwardRules) {
    public static final Firewall UNKNOWN = new Firewall(false, Set.of(), List.of());
  }
}
