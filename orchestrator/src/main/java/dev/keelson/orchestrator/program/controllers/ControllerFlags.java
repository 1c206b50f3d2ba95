package dev.keelson.orchestrator.program.controllers;

import dev.keelson.orchestrator.controller.balancer.AddressPool;
import dev.keelson.orchestrator.controller.node.NodeAddressesController;
import dev.keelson.orchestrator.controller.node.NodeNetworkController;
import dev.keelson.orchestrator.value.ClusterNetwork;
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
      description = "Which run: * for all, foo for one, -foo for all but one (default: ${DEFAULT-VALUE}). Takes"
          + " the names of kube-controller-manager, also of controllers that are not there.")
  List<String> controllers = List.of("*");

  @Option(names = "--cluster-cidr", paramLabel = "CIDR", defaultValue = "10.64.0.0/11",
      description = "Addresses of pods: each node gets 256 of them (default: ${DEFAULT-VALUE}, for 8,192 nodes)."
          + " After a comma, those of the other IP family.")
  String clusterCidr = "10.64.0.0/11";

  @Option(names = "--allocate-node-cidrs", paramLabel = "BOOL", arity = "0..1", defaultValue = "true",
      fallbackValue = "true",
      description = "Whether each node gets a part of the pods' addresses (default: ${DEFAULT-VALUE}).")
  boolean allocateNodeCidrs = true;

  /** Users of K3s and MetalLB know such a pool. Without one, these services wait for another load balancer. */
  @Option(names = "--load-balancer-pool", paramLabel = "RANGE", split = ",", converter = PoolConverter.class,
      description = "Free addresses of the nodes' network for services of type LoadBalancer, such as"
          + " 10.0.0.200-10.0.0.250 or 10.0.1.0/28. Nodes announce them. Without it, such services get none.")
  List<String> balancers = List.of();

  @Mixin
  NetworkFlags network = new NetworkFlags();

  @Mixin
  SigningFlags signing = new SigningFlags();

  /**
   * Reads them all.
   *
   * @param usualKeys for those that no flag names
   * @param serviceRanges that no node gets a part of, as CIDRs; empty if they are not known
   * @throws IOException that says what is wrong with the ranges of {@code --cluster-cidr} or with a file
   */
  public ControllerSettings settings(ControllerKeys usualKeys, String serviceRanges) throws IOException {
    var pool = balancers.stream().filter(range -> !range.isEmpty()).toList(); // an empty flag removes an inherited pool
    var settings = new ControllerSettings(
        ControllerNames.read(controllers), allocateNodeCidrs ? Optional.of(clusterCidr) : Optional.empty(),
        serviceRanges, pool.isEmpty() ? Optional.empty() : Optional.of(AddressPool.parse(pool)),
        network.settings(), signing.keys(usualKeys));
    if (!settings.network().equals(ClusterNetwork.DEFAULT) && !settings.wants(NodeNetworkController.NAME)) {
      throw new IOException("--pod-network, --disable-network-policy and --disable-kube-proxy need the controller "
          + NodeNetworkController.NAME + ": add it to --controllers");
    }
    try {
      settings.clusterCidr().filter(_ -> settings.wants("node-ipam")).ifPresent(
          ranges -> NodeAddressesController.check(ranges, serviceRanges));
    } catch (IllegalArgumentException wrong) {
      throw new IOException("--cluster-cidr=" + clusterCidr + ": " + wrong.getMessage(), wrong);
    }
    return settings;
  }

  public boolean isInBalancerPool(String address) {
    return AddressPool.parse(balancers).contains(address);
  }

  /** Says at once what is wrong with one. */
  static final class PoolConverter implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      try {
        if (!text.isEmpty()) {
          AddressPool.parse(List.of(text));
        }
        return text;
      } catch (IllegalArgumentException wrong) {
        throw new TypeConversionException(wrong.getMessage());
      }
    }
  }
}
