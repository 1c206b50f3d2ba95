package dev.keelson.orchestrator.controller.dns;

import static dev.keelson.orchestrator.client.ResourceTypes.ENDPOINT_SLICES;
import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static dev.keelson.orchestrator.client.ResourceTypes.SERVICES;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.value.KubeletNodes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The API server creates kube-dns only to reserve the DNS address for agents. This controller gives it up when DNS pods
 * take over. Until then, it maintains {@link NodeDnsService} in a cluster that has nodes with a kubelet.
 */
public final class ClusterDnsController implements Controller {
  public static final String NAME = "cluster-dns";

  private static final ObjectKey KUBE_DNS = new ObjectKey("kube-system", "kube-dns");
  /** With this label and value, kube-dns is the reservation, which service proxies ignore. */
  private static final String PROXY_LABEL = "service.kubernetes.io/service-proxy-name";
  private static final String RESERVED = "node-dns";
  /** Enough to share the load, and the slice does not change with every node of a large cluster. */
  private static final int AGENTS_MAX = 16;

  private final ApiClient client;
  private final Indexer services;
  private final Indexer slices;
  private final Indexer nodes;
  private final boolean agentsServe;

  /** @param agentsServe false with {@code --disable=dns} */
  public ClusterDnsController(ControllerContext context, boolean agentsServe) {
    this.client = context.client();
    this.services = context.informers().of(SERVICES);
    this.slices = context.informers().of(ENDPOINT_SLICES);
    this.nodes = context.informers().of(NODES);
    this.agentsServe = agentsServe;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void watch(Sources sources) {
    for (var type : List.of(SERVICES, ENDPOINT_SLICES)) {
      sources.on(type, object -> Stream.of(KUBE_DNS)
          .filter(_ -> List.of(KUBE_DNS, NodeDnsService.KEY).contains(ObjectKey.of(object))));
    }
    sources.on(NODES, (before, after) -> {
      if (!inputs(before).equals(inputs(after))) {
        sources.wake(KUBE_DNS);
      }
    });
  }

  /** The same for a missing node and a hollow one, so that thousands of those wake nobody. */
  private static List<Object> inputs(Optional<ObjectNode> node) {
    return List.of(node.filter(KubeletNodes::hasKubelet).isPresent(),
        node.map(ClusterDnsController::agentAddresses).orElse(List.of()));
  }

  /** Empty unless the node has an agent and is Ready. */
  private static List<String> agentAddresses(ObjectNode node) {
    return !KubeletNodes.hasAgent(node) || !Conditions.isTrue(node, "Ready") ? List.of()
        : node.at("/status/addresses").valueStream().filter(each -> each.path("type").asText().equals("InternalIP"))
            .flatMap(each -> IpSyntax.parse(each.path("address").asText()).stream())
            .filter(ip -> !ip.isLoopbackAddress() && !ip.isLinkLocalAddress() && !ip.isAnyLocalAddress())
            .map(IpSyntax::text).toList();
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var reservation = services.get(KUBE_DNS)
        .filter(service -> service.at("/metadata/labels").path(PROXY_LABEL).asText().equals(RESERVED));
    if (reservation.isPresent() && (!agentsServe || hasSelector(reservation.get()))) {
      release(reservation.get());
      reservation = Optional.empty();
    }
    var address = reservation.map(service -> service.at("/spec/clusterIP").asText())
        .filter(_ -> nodes.all().stream().anyMatch(KubeletNodes::hasKubelet));
    var agents = address.stream().flatMap(dns -> nodes.all().stream().flatMap(node -> agentAddresses(node).stream())
        .filter(agent -> IpSyntax.isV6(agent) == IpSyntax.isV6(dns))).distinct().sorted().limit(AGENTS_MAX).toList();
    if (agents.isEmpty()) { // The garbage collector deletes the slice.
      services.get(NodeDnsService.KEY).filter(NodeDnsService::isOurs).ifPresent(service ->
          client.deleteIfThere(SERVICES, NodeDnsService.KEY, Deletion.background().ifUid(Metadata.uid(service))));
    } else {
      share(address.orElseThrow(), agents);
    }
    return Outcome.SETTLED;
  }

  private static boolean hasSelector(ObjectNode service) {
    return !service.at("/spec/selector").isEmpty();
  }

  /** A manifest that was applied over the reservation has kept its label, so no proxy would serve its pods. */
  private void release(ObjectNode reservation) {
    if (hasSelector(reservation)) {
      var body = JsonNodeFactory.instance.objectNode();
      body.putObject("metadata").put("uid", Metadata.uid(reservation)).putObject("labels").putNull(PROXY_LABEL);
      client.patch(SERVICES, KUBE_DNS, Patch.merge(body));
    } else {
      client.deleteIfThere(SERVICES, KUBE_DNS, Deletion.usual().ifVersion(Metadata.resourceVersion(reservation)));
    }
  }

  /** Each write wakes the controller for the next step. */
  private void share(String address, List<String> agents) {
    var key = NodeDnsService.KEY;
    var service = services.get(key);
    if (service.isEmpty()) {
      client.createIfAbsent(SERVICES, key.namespace(), NodeDnsService.service(address));
      return;
    }
    if (!NodeDnsService.isOurs(service.get())) {
      return;
    }
    if (!service.get().at("/status/loadBalancer/ingress/0/ip").asText().equals(address)) {
      client.patch(SERVICES, key, Patch.merge(NodeDnsService.status(address)).status());
    }
    var wanted = NodeDnsService.slice(service.get(), agents);
    var slice = slices.get(key);
    if (slice.isEmpty()) {
      client.createIfAbsent(ENDPOINT_SLICES, key.namespace(), wanted);
    } else if (!slice.get().path("endpoints").equals(wanted.path("endpoints"))) {
      client.patch(ENDPOINT_SLICES, key, Patch.merge(wanted));
    }
  }
}
