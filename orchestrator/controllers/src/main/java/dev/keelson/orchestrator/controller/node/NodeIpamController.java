package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.IpSyntax;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Allocates each node a subnet of the pod IP range ({@code spec.podCIDR}). Runs on a single worker. */
public final class NodeIpamController implements Controller {
  private static final Logger LOG = LoggerFactory.getLogger(NodeIpamController.class);

  /** kube-controller-manager's --node-cidr-mask-size, and that for IPv6. */
  private static final int IPV4_MASK_SIZE = 24;
  private static final int IPV6_MASK_SIZE = 64;

  /** The retry interval after allocation fails, because only the deletion of a node frees a subnet. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

  /** The annotation with the cluster's pod IP range. An agent routes no pod network outside that range. */
  private static final String CLUSTER_CIDR = "keelson.dev/cluster-cidr";

  private final ApiClient client;
  private final EventRecorder events;
  private final Lister<Node> nodes;
  private final List<CidrSet> sets;
  private final List<String> ranges;
  private final ClusterNetwork network;

  /** The CIDRs of each node, including allocations that the informer may not show yet. */
  private final Map<ObjectKey, List<String>> allocated = new HashMap<>();

  /**
   * Creates a controller that allocates /24 subnets for IPv4 and /64 for IPv6.
   *
   * @param clusterCidrs the pod IP ranges, at most one per family: {@code 10.244.0.0/16,fd00:244::/48}
   * @param serviceCidrs the Service IP ranges in the same form, which are avoided if possible; may be empty
   * @param network the settings written together with a node's CIDR, so that its agent never starts in another mode
   */
  public NodeIpamController(ControllerContext context, String clusterCidrs, String serviceCidrs,
      ClusterNetwork network) {
    this.network = network;
    this.client = context.client();
    this.events = context.events();
    this.nodes = context.informers().of(Node.TYPE);
    this.sets = sets(clusterCidrs, serviceCidrs);
    this.ranges = Stream.of(clusterCidrs.split(",", -1)).map(String::strip).toList();
  }

  /**
   * Validates the ranges before any node needs a subnet.
   *
   * @throws IllegalArgumentException if a range cannot be divided, or two have the same family
   */
  public static void check(String clusterCidrs, String serviceCidrs) {
    var _ = sets(clusterCidrs, serviceCidrs);
  }

  private static List<CidrSet> sets(String clusterCidrs, String serviceCidrs) {
    var all = Stream.of(clusterCidrs.split(",", -1)).map(String::strip)
        .map(cidr -> new CidrSet(cidr, cidr.indexOf(':') < 0 ? IPV4_MASK_SIZE : IPV6_MASK_SIZE)).toList();
    if (all.stream().map(CidrSet::isIpv6).distinct().count() < all.size()) {
      throw new IllegalArgumentException(
          "the pod IP ranges \"" + clusterCidrs + "\" may include only one of each IP family");
    }
    Stream.of(serviceCidrs.split(",")).map(String::strip).filter(range -> !range.isEmpty())
        .forEach(range -> all.forEach(set -> reserve(set, range)));
    return all;
  }

  private static void reserve(CidrSet set, String services) {
    try {
      if (!set.reserve(services)) {
        LOG.warn("The Service IP range {} covers the whole pod IP range; node CIDRs will overlap with it", services);
      }
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException(
          "the Service IP range \"" + services + "\" is not a valid CIDR, such as 10.96.0.0/12", invalid);
    }
  }

  @Override
  public String name() {
    return "node-ipam";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(Node.TYPE);
  }

  /** Uses one worker, because two could allocate the same subnet. */
  @Override
  public int workers() {
    return 1;
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    if (allocated.isEmpty()) {
      nodes.all().forEach(this::occupyCidrs);
    }
    var node = nodes.get(key);
    if (node.isEmpty()) {
      release(Optional.ofNullable(allocated.remove(key)).orElse(List.of()));
    } else if (!occupyCidrs(node.get())) {
      return assign(key, node.get());
    } else {
      annotate(key, node.get());
    }
    return Outcome.SETTLED;
  }

  /** Annotates the pod IP range, unless the node's CIDRs lie outside it and so come from another allocator. */
  private void annotate(ObjectKey key, Node node) {
    boolean inside = allocated.getOrDefault(key, List.of()).stream()
        .allMatch(cidr -> IpSyntax.cidrErrors(cidr).isEmpty()
        && ranges.stream().anyMatch(range -> range.equals(cidr) || IpSyntax.contains(range, cidr)));
    var wanted = inside ? String.join(",", ranges) : "";
    if (!node.annotation(CLUSTER_CIDR).equals(wanted)) {
      var body = Node.empty();
      var annotations = body.editMetadata().setUid(node.uid()).editAnnotations();
      if (inside) {
        annotations.put(CLUSTER_CIDR, wanted);
      } else {
        annotations.putNull(CLUSTER_CIDR);
      }
      client.patch(Node.TYPE, key, Patch.strategic(body));
    }
  }

  /** Marks the node's CIDRs as allocated, and returns whether it has any. */
  private boolean occupyCidrs(Node node) {
    var spec = node.spec();
    var cidrs = Stream.concat(spec.podCIDRs().stream(), Stream.of(spec.podCIDR()))
        .filter(cidr -> !cidr.isEmpty()).distinct().toList();
    if (!cidrs.isEmpty()) {
      sets.forEach(set -> cidrs.forEach(set::occupy));
      allocated.put(ObjectKey.of(node), cidrs);
    }
    return !cidrs.isEmpty();
  }

  private void release(List<String> cidrs) {
    sets.forEach(set -> cidrs.forEach(set::release));
  }

  /** Allocates a subnet from every range, or none if any range is exhausted. */
  private List<String> allocateCidrs() {
    var taken = new ArrayList<String>();
    for (var set : sets) {
      set.allocateNext().ifPresent(part -> taken.add(set.cidrOf(part)));
    }
    if (taken.size() < sets.size()) {
      release(taken);
      return List.of();
    }
    return taken;
  }

  private Outcome assign(ObjectKey key, Node node) {
    var cidrs = allocated.computeIfAbsent(key, _ -> allocateCidrs());
    if (cidrs.isEmpty()) {
      allocated.remove(key);
      events.record(node, EventType.NORMAL, "CIDRNotAvailable",
          "Node %s status is now: CIDRNotAvailable".formatted(key.name()));
      return Outcome.checkAgainAfter(RETRY_DELAY);
    }
    var body = Node.empty();
    body.editMetadata().setUid(node.uid()).setAnnotations(network.changedAnnotations(node))
        .editAnnotations().put(CLUSTER_CIDR, String.join(",", ranges));
    body.editSpec().setPodCIDR(cidrs.getFirst()).setPodCIDRs(cidrs);
    client.patch(Node.TYPE, key, Patch.strategic(body));
    return Outcome.SETTLED;
  }
}
