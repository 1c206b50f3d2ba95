package dev.keelson.orchestrator.operations.diagnosis.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Remedy.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The objects that determine a packet's path. What the user may not read is an empty Optional.
 *
 * @param pods all of the Service's namespace
 * @param source the client, if the user has chosen one
 */
public record ServiceFacts(ObjectNode service, Optional<List<ObjectNode>> pods, Optional<List<ObjectNode>> slices,
    Namespace namespace, Optional<Source> source) {
  /** What network policies need of a namespace. */
  public record Namespace(String name, Optional<JsonNode> labels, Optional<List<ObjectNode>> policies) {}

  /** A client pod. */
  public record Source(ObjectNode pod, Namespace namespace) {}

  /** {@code client} has the user's permissions. */
  public static ServiceFacts read(ApiClient client, ObjectNode service, Optional<ObjectNode> source) {
    var home = namespace(client, Metadata.namespace(service));
    var slices = new Selection(home.name(), "kubernetes.io/service-name=" + Metadata.name(service), "");
    return new ServiceFacts(service,
        ifAllowed(() -> client.list(ResourceTypes.PODS, Selection.of(home.name()), ServiceFacts::trim).items()),
        ifAllowed(() -> client.list(ResourceTypes.ENDPOINT_SLICES, slices).items()), home,
        source.map(pod -> new Source(pod,
            Metadata.namespace(pod).equals(home.name()) ? home : namespace(client, Metadata.namespace(pod)))));
  }

  private static Namespace namespace(ApiClient client, String name) {
    return new Namespace(name,
        ifAllowed(() -> client.get(ResourceTypes.NAMESPACES, ObjectKey.of(name)).path("metadata").path("labels")),
        ifAllowed(() -> client.list(ResourceTypes.NETWORK_POLICIES, Selection.of(name)).items()));
  }

  private static void trim(ObjectNode pod) {
    Metadata.of(pod).retain("name", "namespace", "labels", "deletionTimestamp");
    pod.withObjectProperty("spec").retain("nodeName", "hostNetwork", "containers", "initContainers");
    Containers.all(pod.path("spec")).forEach(container -> container.retain("ports", "restartPolicy"));
    pod.withObjectProperty("status").retain("phase", "podIPs");
  }

  private static <T> Optional<T> ifAllowed(Supplier<T> read) {
    try {
      return Optional.of(read.get());
    } catch (Refusal refusal) {
      if (refusal.reason() == Reason.FORBIDDEN) {
        return Optional.empty();
      }
      throw refusal;
    }
  }

  JsonNode spec() {
    return service.path("spec");
  }

  Target target() {
    return Step.target("Service", service);
  }

  boolean isHeadless() {
    return spec().path("clusterIP").asText("").equals("None");
  }

  boolean hasSelector() {
    return !spec().path("selector").isEmpty();
  }
}
