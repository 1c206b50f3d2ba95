package dev.keelson.orchestrator.bootstrap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.flow.FlowSchemas;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the objects that must exist after the first start. Namespaces are created first, because the others are in
 * them.
 */
public final class FirstObjects {
  private static final Logger LOG = LoggerFactory.getLogger(FirstObjects.class);

  private static final String FILE = "first-objects.json";
  private static final String AUTO_UPDATE = "apf.kubernetes.io/autoupdate-spec";

  private final ClusterObjects objects;
  private final String serviceAddress;
  private final int securePort;

  /**
   * For servers that listen alike.
   *
   * @param serviceAddress the first one of the range of services, such as {@code 10.96.0.1}
   * @param securePort on which the servers listen, such as 6443
   */
  public FirstObjects(ClusterObjects objects, String serviceAddress, int securePort) {
    this.objects = objects;
    this.serviceAddress = serviceAddress;
    this.securePort = securePort;
  }

  /** Creates missing objects, and updates those of flow control. Returns the number of created objects. */
  public int ensure() {
    return ensureListed() + ensureService();
  }

  /**
   * As {@link #ensure}, but the server starts also if the address of the Service {@code kubernetes} is taken: only a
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

  private int ensureListed() {
    int made = 0;
    for (var each : read()) {
      made += ensure(each.path("group").asText(), each.path("plural").asText(), each.path("object"));
    }
    return made;
  }

  /** The same for the service {@code kubernetes} alone, which people delete with all services of theirs. */
  public int ensureService() {
    return ensure("", "services", service());
  }

  /** Makes the service that keeps the address of the cluster's DNS, unless there is one of its name. */
  public int ensureDns(String address) {
    return ensure("", "services", dns(address));
  }

  private int ensure(String group, String plural, JsonNode desired) {
    var object = desired.<ObjectNode>deepCopy();
    var metadata = object.path("metadata");
    var there = objects.find(group, plural, metadata.path("namespace").asText(""), metadata.path("name").asText());
    if (there.isPresent() && metadata.path("annotations").has(AUTO_UPDATE)) {
      updateSpec(group, plural, there.get(), object.withObjectProperty("spec"));
    }
    return there.isEmpty() && objects.create(group, plural, object) ? 1 : 0;
  }

  /** As in kube-apiserver, administrators may take over suggested objects, and set the shares of the exempt level. */
  private void updateSpec(String group, String plural, ObjectNode stored, ObjectNode spec) {
    var metadata = stored.path("metadata");
    var annotation = metadata.path("annotations").path(AUTO_UPDATE);
    boolean ours = FlowSchemas.isMandatory(metadata.path("name").asText())
        || (annotation.isMissingNode() ? metadata.path("generation").asLong() == 1
            : Boolean.parseBoolean(annotation.asText()));
    if (spec.has("exempt") && stored.path("spec").has("exempt")) {
      spec.set("exempt", stored.path("spec").path("exempt"));
    }
    if (ours && !spec.equals(stored.path("spec"))) {
      var _ = objects.replace(group, plural, stored.deepCopy().set("spec", spec));
    }
  }

  /** The service by which pods find the API; its endpoints are those of {@link ServerEndpoints}. */
  private ObjectNode service() {
    var service = service("default", "kubernetes", serviceAddress);
    service.withObjectProperty("metadata").putObject("labels")
        .put("component", "apiserver").put("provider", "kubernetes");
    port(service, "https", 443, "TCP", securePort);
    return service;
  }

  /**
   * Keeps the address at which every node answers names by itself. So there are no endpoints, and service proxies leave
   * the address alone, which they do where a service names another proxy.
   */
  private static ObjectNode dns(String address) {
    var service = service("kube-system", "kube-dns", address);
    service.withObjectProperty("metadata").putObject("labels")
        .put("k8s-app", "kube-dns")
        .put("service.kubernetes.io/service-proxy-name", "node-dns");
    port(service, "dns", 53, "UDP", 53);
    port(service, "dns-tcp", 53, "TCP", 53);
    return service;
  }

  private static ObjectNode service(String namespace, String name, String address) {
    var service = JsonNodeFactory.instance.objectNode();
    service.put("apiVersion", "v1").put("kind", "Service");
    service.putObject("metadata").put("name", name).put("namespace", namespace);
    var spec = service.putObject("spec").put("type", "ClusterIP").put("clusterIP", address);
    spec.putArray("clusterIPs").add(address);
    spec.putArray("ipFamilies").add(address.indexOf(':') < 0 ? "IPv4" : "IPv6");
    spec.put("ipFamilyPolicy", "SingleStack").put("internalTrafficPolicy", "Cluster").put("sessionAffinity", "None");
    return service;
  }

  private static void port(ObjectNode service, String name, int port, String protocol, int target) {
    service.withObjectProperty("spec").withArrayProperty("ports").addObject()
        .put("name", name).put("port", port).put("protocol", protocol).put("targetPort", target);
  }

  private static JsonNode read() {
    try (var file = FirstObjects.class.getResourceAsStream(FILE)) {
      if (file == null) {
        throw new IllegalStateException(FILE + " is not in the jar");
      }
      return new ObjectMapper().readTree(file);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }
}
