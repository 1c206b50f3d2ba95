package dev.keelson.orchestrator.controller.dns;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.KubeletNodes;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.LoadBalancerIngress;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Manages the Service kube-dns, which the API server creates only to reserve the DNS address for agents. Releases it
 * when DNS pods take over. Until then, maintains {@link NodeDnsService} if any node runs a kubelet. Runs on ControlLoop
 * workers.
 */
public final class ClusterDnsController implements Controller {
  public static final String NAME = "cluster-dns";

  private static final ObjectKey KUBE_DNS = new ObjectKey("kube-system", "kube-dns");
  /** With this label and value, kube-dns is the reservation, which service proxies ignore. */
  private static final String PROXY_LABEL = "service.kubernetes.io/service-proxy-name";
  private static final String RESERVED = "node-dns";
  /** The maximum number of endpoints: enough to share the load, without a slice update for every node. */
  private static final int AGENTS_MAX = 16;

  private final ApiClient client;
  private final Lister<Service> services;
  private final Lister<EndpointSlice> slices;
  private final Lister<Node> nodes;
  private final boolean agentsServe;

  /** @param agentsServe false with {@code --disable=dns} */
  public ClusterDnsController(ControllerContext context, boolean agentsServe) {
    this.client = context.client();
    this.services = context.informers().of(Service.TYPE);
    this.slices = context.informers().of(EndpointSlice.TYPE);
    this.nodes = context.informers().of(Node.TYPE);
    this.agentsServe = agentsServe;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void watch(Sources sources) {
    sources.on(Service.TYPE, ClusterDnsController::keyFor);
    sources.on(EndpointSlice.TYPE, ClusterDnsController::keyFor);
    sources.on(Node.TYPE, (before, after) -> {
      if (!relevantFields(before).equals(relevantFields(after))) {
        sources.enqueue(KUBE_DNS);
      }
    });
  }

  private static Stream<ObjectKey> keyFor(ApiObject object) {
    return Stream.of(KUBE_DNS).filter(_ -> List.of(KUBE_DNS, NodeDnsService.KEY).contains(ObjectKey.of(object)));
  }

  /** Returns the fields that matter here. A hollow node equals a missing one, so thousands of them cause no work. */
  private static List<Object> relevantFields(Optional<Node> node) {
    return List.of(node.filter(KubeletNodes::hasKubelet).isPresent(),
        node.map(ClusterDnsController::agentAddresses).orElse(List.of()));
  }

  /** Returns the node's internal IPs; empty unless it has an agent and is Ready. */
  private static List<String> agentAddresses(Node node) {
    return !KubeletNodes.hasAgent(node) || !node.status().isTrue("Ready") ? List.of()
        : node.status().addresses().stream().filter(each -> each.type().equals("InternalIP"))
            .flatMap(each -> IpSyntax.parse(each.address()).stream())
            .filter(ip -> !ip.isLoopbackAddress() && !ip.isLinkLocalAddress() && !ip.isAnyLocalAddress())
            .map(IpSyntax::text).toList();
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var reservation = services.get(KUBE_DNS).filter(service -> service.label(PROXY_LABEL).equals(RESERVED));
    if (reservation.isPresent() && (!agentsServe || hasSelector(reservation.get()))) {
      release(reservation.get());
      reservation = Optional.empty();
    }
    var address = reservation.map(service -> service.spec().clusterIP())
        .filter(_ -> nodes.all().stream().anyMatch(KubeletNodes::hasKubelet));
    var agents = address.stream().flatMap(dns -> nodes.all().stream().flatMap(node -> agentAddresses(node).stream())
        .filter(agent -> IpSyntax.isV6(agent) == IpSyntax.isV6(dns))).distinct().sorted().limit(AGENTS_MAX).toList();
    if (agents.isEmpty()) { // The garbage collector deletes the slice.
      services.get(NodeDnsService.KEY).filter(NodeDnsService::isOurs).ifPresent(service ->
          client.deleteIfExists(Service.TYPE, NodeDnsService.KEY, Deletion.background().ifUid(service.uid())));
    } else {
      syncNodeDnsService(address.orElseThrow(), agents);
    }
    return Outcome.SETTLED;
  }

  private static boolean hasSelector(Service service) {
    return !service.spec().selector().isEmpty();
  }

  /** Deletes the reservation. If a manifest was applied over it, only removes the label that hides it from proxies. */
  private void release(Service reservation) {
    if (hasSelector(reservation)) {
      var body = Service.empty();
      body.editMetadata().setUid(reservation.uid()).editLabels().putNull(PROXY_LABEL);
      client.patch(Service.TYPE, KUBE_DNS, Patch.merge(body));
    } else {
      client.deleteIfExists(Service.TYPE, KUBE_DNS,
          Deletion.defaults().ifVersion(reservation.metadata().resourceVersion()));
    }
  }

  /** Creates or updates the Service and its slice. Each write enqueues the key for the next step. */
  private void syncNodeDnsService(String address, List<String> agents) {
    var key = NodeDnsService.KEY;
    var service = services.get(key);
    if (service.isEmpty()) {
      client.createIfAbsent(Service.TYPE, key.namespace(), NodeDnsService.service(address));
      return;
    }
    if (!NodeDnsService.isOurs(service.get())) {
      return;
    }
    var ingress = service.get().status().loadBalancer().ingress();
    if (!ingress.stream().findFirst().orElse(LoadBalancerIngress.ABSENT).ip().equals(address)) {
      client.patch(Service.TYPE, key, Patch.merge(NodeDnsService.status(address)).status());
    }
    var wanted = NodeDnsService.slice(service.get(), agents);
    var slice = slices.get(key);
    if (slice.isEmpty()) {
      client.createIfAbsent(EndpointSlice.TYPE, key.namespace(), wanted);
    } else if (!slice.get().endpoints().equals(wanted.endpoints())) {
      client.patch(EndpointSlice.TYPE, key, Patch.merge(wanted));
    }
  }
}
