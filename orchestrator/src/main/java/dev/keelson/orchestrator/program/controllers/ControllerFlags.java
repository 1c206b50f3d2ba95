package dev.keelson.orchestrator.program.controllers;

import dev.keelson.orchestrator.controller.balancer.AddressPool;
import dev.keelson.orchestrator.controller.node.NodeIpamController;
import dev.keelson.orchestrator.controller.node.NodeNetworkController;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.value.OptionalComponent;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The supported flags of kube-controller-manager. */
public final class ControllerFlags {
  @Option(names = "--controllers", paramLabel = "NAME", split = ",", defaultValue = "*",
      description = "Controllers to run: * enables all, NAME enables one, -NAME disables one (default:"
          + " ${DEFAULT-VALUE}). Accepts all names of kube-controller-manager, including those of controllers that"
          + " Keelson does not implement.")
  List<String> controllers = List.of("*");

  @Option(names = "--cluster-cidr", paramLabel = "CIDR", defaultValue = "10.64.0.0/11",
      description = "IP range for pods, from which each node gets a /24, or a /64 for IPv6 (default: ${DEFAULT-VALUE},"
          + " enough for 8,192 nodes). For dual-stack, two ranges separated by a comma.")
  String clusterCidr = "10.64.0.0/11";

  @Option(names = "--allocate-node-cidrs", paramLabel = "BOOL", arity = "0..1", defaultValue = "true",
      fallbackValue = "true",
      description = "Allocate a pod CIDR from --cluster-cidr to each node (default: ${DEFAULT-VALUE}).")
  boolean allocateNodeCidrs = true;

  /** Like the address pools of K3s and MetalLB. Without a pool, such Services wait for another load balancer. */
  @Option(names = "--load-balancer-pool", paramLabel = "RANGE", split = ",", converter = PoolConverter.class,
      description = "Unused IP addresses in the nodes' network for Services of type LoadBalancer, such as"
          + " 10.0.0.200-10.0.0.250 or 10.0.1.0/28. The nodes announce them (default: none, and such Services get no"
          + " external IP).")
  List<String> balancers = List.of();

  @Option(names = "--disable-force-detach-on-timeout", paramLabel = "BOOL", arity = "0..1", defaultValue = "false",
      fallbackValue = "true",
      description = "Keep a mounted volume attached to a node that is not ready until the node gets the taint"
          + " node.kubernetes.io/out-of-service or is deleted, instead of detaching it after 6 minutes (default:"
          + " ${DEFAULT-VALUE}).")
  boolean disableForceDetach;

  @Mixin
  NetworkFlags network = new NetworkFlags();

  @Mixin
  SigningFlags signing = new SigningFlags();

  /**
   * Checks the flags, and converts them to settings.
   *
   * @param defaultKeys the keys to use where no flag names a file
   * @param serviceRanges the Service CIDRs, which are never allocated to nodes; empty if they are not known
   * @throws IOException if {@code --cluster-cidr} or a file is invalid
   */
  public ControllerSettings settings(ControllerKeys defaultKeys, String serviceRanges) throws IOException {
    var settings = new ControllerSettings(
        ControllerNames.read(controllers), allocateNodeCidrs ? Optional.of(clusterCidr) : Optional.empty(),
        serviceRanges, pool(), network.settings(), signing.keys(defaultKeys), !disableForceDetach);
    if (!settings.network().equals(ClusterNetwork.DEFAULT) && !settings.isEnabled(NodeNetworkController.NAME)) {
      throw new IOException("--pod-network, --disable-network-policy, --disable-kube-proxy and --disable=dns need the"
          + " controller " + NodeNetworkController.NAME + ": add it to --controllers");
    }
    try {
      settings.clusterCidr().filter(_ -> settings.isEnabled("node-ipam")).ifPresent(
          ranges -> NodeIpamController.check(ranges, serviceRanges));
    } catch (IllegalArgumentException invalid) {
      throw new IOException("--cluster-cidr=" + clusterCidr + ": " + invalid.getMessage(), invalid);
    }
    return settings;
  }

  /** A disabled load balancer gets an empty pool, so that its controller releases the addresses it has assigned. */
  private Optional<AddressPool> pool() {
    if (!network.has(OptionalComponent.LOAD_BALANCER)) {
      return Optional.of(AddressPool.parse(List.of()));
    }
    var pool = balancers.stream().filter(range -> !range.isEmpty()).toList(); // an empty flag removes an inherited pool
    return pool.isEmpty() ? Optional.empty() : Optional.of(AddressPool.parse(pool));
  }

  public boolean hasDns() {
    return network.has(OptionalComponent.DNS);
  }

  public boolean isInBalancerPool(String address) {
    return AddressPool.parse(balancers).contains(address);
  }

  /** Rejects an invalid range while the command line is parsed. */
  static final class PoolConverter implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      try {
        if (!text.isEmpty()) {
          AddressPool.parse(List.of(text));
        }
        return text;
      } catch (IllegalArgumentException invalid) {
        throw new TypeConversionException(invalid.getMessage());
      }
    }
  }
}
