package dev.keelson.orchestrator.bootstrap;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.orchestrator.flow.FlowSchemas;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.IPFamily;
import dev.keelson.orchestrator.types.core.v1.IPFamilyPolicy;
import dev.keelson.orchestrator.types.core.v1.Protocol;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceAffinity;
import dev.keelson.orchestrator.types.core.v1.ServiceInternalTrafficPolicy;
import dev.keelson.orchestrator.types.core.v1.ServicePort;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import dev.keelson.orchestrator.types.flowcontrol.v1.PriorityLevelConfiguration;
import dev.keelson.orchestrator.types.flowcontrol.v1.PriorityLevelConfigurationSpec;
import dev.keelson.orchestrator.value.IntOrString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the objects that must exist after the first start. Namespaces are created first, because the others are in
 * them.
 */
public final class InitialObjects {
  private static final Logger LOG = LoggerFactory.getLogger(InitialObjects.class);

  private static final String FILE = "first-objects.json";
  private static final String AUTO_UPDATE = "apf.kubernetes.io/autoupdate-spec";

  private final ClusterObjects objects;
  private final String serviceAddress;
  private final int securePort;

  /**
   * @param serviceAddress the first address of the service range, such as {@code 10.96.0.1}
   * @param securePort the port on which all API servers listen, such as 6443
   */
  public InitialObjects(ClusterObjects objects, String serviceAddress, int securePort) {
    this.objects = objects;
    this.serviceAddress = serviceAddress;
    this.securePort = securePort;
  }

  /** Creates missing objects, and updates those of flow control. Returns the number of created objects. */
  public int ensure() {
    return ensureListed() + ensureService();
  }

  /**
   * Like {@link #ensure}, but the server starts also if the address of the Service {@code kubernetes} is taken: only a
   * running server repairs a leaked address, or lets a user delete what holds it.
   */
  public void ensureAtStart() {
    ensureListed();
    try {
      ensureService();
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.INVALID) {
        throw refusal;
      }
      LOG.info("Failed to create Service kubernetes; will retry unless another server does: {}", refusal.text());
    }
  }

  /** Handles one resource type at a time, because objects refer to those of earlier resources. */
  private int ensureListed() {
    var createdCount = new AtomicInteger();
    var resources = read().valueStream()
        .collect(groupingBy(each -> each.path("plural").asText(), LinkedHashMap::new, toList()));
    resources.forEach((plural, listed) -> Concurrently.forEach(listed,
        each -> createdCount.addAndGet(ensure(each.path("group").asText(), plural,
            ApiObject.of(each.path("object"))))));
    return createdCount.get();
  }

  /** Creates the Service {@code kubernetes} if it is missing, as after {@code kubectl delete services --all}. */
  public int ensureService() {
    return ensure("", "services", service());
  }

  /** Creates the Service that reserves the cluster DNS address, unless it exists. */
  public int ensureDns(String address) {
    return ensure("", "services", dns(address));
  }

  private int ensure(String group, String plural, ApiObject desired) {
    var existing = objects.find(group, plural, desired.namespace(), desired.name());
    if (existing.isPresent() && desired.metadata().annotations().containsKey(AUTO_UPDATE)) {
      // This also works for FlowSchemas: the spec is replaced as a whole, and theirs has no field "exempt".
      updateSpec(group, plural, PriorityLevelConfiguration.of(existing.get()),
          PriorityLevelConfiguration.of(desired.json()).editSpec());
    }
    return existing.isEmpty() && objects.create(group, plural, desired.tree()) ? 1 : 0;
  }

  /** As in kube-apiserver, administrators may take over suggested objects, and set the shares of the exempt level. */
  private void updateSpec(
      String group, String plural, PriorityLevelConfiguration stored, PriorityLevelConfigurationSpec spec) {
    var metadata = stored.metadata();
    boolean ours = FlowSchemas.isMandatory(stored.name())
        || metadata.annotations().find(AUTO_UPDATE).map(Boolean::parseBoolean).orElse(metadata.generation() == 1);
    if (spec.hasExempt() && stored.spec().hasExempt()) {
      spec.setExempt(stored.spec().exempt());
    }
    if (ours && !spec.equals(stored.spec())) {
      var _ = objects.replace(group, plural, stored.copy().setSpec(spec).tree());
    }
  }

  /** Builds the Service through which pods reach the API; {@link ServerEndpoints} maintains its endpoints. */
  private Service service() {
    var service = service("default", "kubernetes", serviceAddress);
    var labels = service.editMetadata().editLabels();
    labels.put("component", "apiserver");
    labels.put("provider", "kubernetes");
    addPort(service, "https", 443, Protocol.TCP, securePort);
    return service;
  }

  /**
   * Builds the Service that reserves the address at which every node serves DNS locally. It has no endpoints, and its
   * label {@code service-proxy-name} makes service proxies ignore it.
   */
  private static Service dns(String address) {
    var service = service("kube-system", "kube-dns", address);
    var labels = service.editMetadata().editLabels();
    labels.put("k8s-app", "kube-dns");
    labels.put("service.kubernetes.io/service-proxy-name", "node-dns");
    addPort(service, "dns", 53, Protocol.UDP, 53);
    addPort(service, "dns-tcp", 53, Protocol.TCP, 53);
    return service;
  }

  private static Service service(String namespace, String name, String address) {
    var service = Service.create();
    service.editMetadata().setName(name).setNamespace(namespace);
    service.editSpec().setType(ServiceType.CLUSTER_IP).setClusterIP(address).setClusterIPs(List.of(address))
        .setIpFamilies(List.of(address.indexOf(':') < 0 ? IPFamily.IPV4 : IPFamily.IPV6))
        .setIpFamilyPolicy(IPFamilyPolicy.SINGLE_STACK).setInternalTrafficPolicy(ServiceInternalTrafficPolicy.CLUSTER)
        .setSessionAffinity(ServiceAffinity.NONE);
    return service;
  }

  private static void addPort(Service service, String name, int port, Protocol protocol, int target) {
    service.editSpec().editPorts().add(
        ServicePort.empty().setName(name).setPort(port).setProtocol(protocol).setTargetPort(IntOrString.of(target)));
  }

  private static JsonNode read() {
    try (var file = InitialObjects.class.getResourceAsStream(FILE)) {
      if (file == null) {
        throw new IllegalStateException(FILE + " is not in the jar");
      }
      return new ObjectMapper().readTree(file);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }
}
