package dev.keelson.orchestrator.operations.diagnosis.service;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.object.SliceLabels;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Remedy.Target;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceSpec;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The objects that determine a packet's path. What the user may not read is an empty Optional.
 *
 * @param pods all pods in the Service's namespace
 * @param source the client, if the user has chosen one
 */
public record ServiceFacts(Service service, Optional<List<Pod>> pods, Optional<List<EndpointSlice>> slices,
    NamespaceFacts namespace, Optional<Source> source) {
  /** A namespace's labels and network policies; each is empty if the user may not read it. */
  public record NamespaceFacts(
      String name, Optional<Map<String, String>> labels, Optional<List<NetworkPolicy>> policies) {}

  public record Source(Pod pod, NamespaceFacts namespace) {}

  /** {@code client} has the user's permissions. */
  public static ServiceFacts read(ApiClient client, Service service, Optional<Pod> source) {
    var own = namespace(client, service.namespace());
    var slices = new Selection(own.name(), SliceLabels.SERVICE_NAME + "=" + service.name(), "");
    return new ServiceFacts(service,
        ifAllowed(() -> client.list(Pod.TYPE, Selection.of(own.name()), ServiceFacts::trim)),
        ifAllowed(() -> client.list(EndpointSlice.TYPE, slices)), own,
        source.map(pod -> new Source(pod,
            pod.namespace().equals(own.name()) ? own : namespace(client, pod.namespace()))));
  }

  /** Returns facts for the steps that need only the Service. */
  static ServiceFacts of(Service service) {
    return new ServiceFacts(service, Optional.empty(), Optional.empty(),
        new NamespaceFacts(service.namespace(), Optional.empty(), Optional.empty()), Optional.empty());
  }

  private static NamespaceFacts namespace(ApiClient client, String name) {
    return new NamespaceFacts(name,
        ifAllowed(() -> client.get(Namespace.TYPE, ObjectKey.of(name)).metadata().labels()),
        ifAllowed(() -> client.list(NetworkPolicy.TYPE, Selection.of(name))));
  }

  private static void trim(Pod pod) {
    pod.editMetadata().tree().retain(ObjectMeta.NAME_FIELD, ObjectMeta.NAMESPACE_FIELD, ObjectMeta.LABELS_FIELD,
        ObjectMeta.DELETION_TIMESTAMP_FIELD);
    pod.editSpec().tree().retain(PodSpec.NODE_NAME_FIELD, PodSpec.HOST_NETWORK_FIELD, PodSpec.CONTAINERS_FIELD,
        PodSpec.INIT_CONTAINERS_FIELD);
    Containers.all(pod.spec())
        .forEach(container -> container.tree().retain(Container.PORTS_FIELD, Container.RESTART_POLICY_FIELD));
    pod.editStatus().tree().retain(PodStatus.PHASE_FIELD, PodStatus.POD_IPS_FIELD);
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

  ServiceSpec spec() {
    return service.spec();
  }

  Target target() {
    return Step.target("Service", service);
  }

  boolean isHeadless() {
    return spec().clusterIP().equals("None");
  }

  boolean hasSelector() {
    return !spec().selector().isEmpty();
  }
}
