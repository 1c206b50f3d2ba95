package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.ObjectReference;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds the pods of a service. */
final class Backends {
  private static final String TOLERATES_UNREADY = "service.alpha.kubernetes.io/tolerate-unready-endpoints";

  private Backends() {}

  /** Whether the service's endpoints come from its selector. */
  static boolean usesSelector(Service service) {
    return !service.spec().selector().isEmpty() && service.spec().type() != ServiceType.EXTERNAL_NAME;
  }

  /** Returns the pods that the service selects, sorted by name. */
  static List<Pod> selected(Service service, Lister<Pod> pods) {
    return pods.labelled(service.namespace(), service.spec().selector()).stream()
        .sorted(Comparator.comparing(Pod::name)).toList();
  }

  static Stream<ObjectKey> servicesOf(Pod pod, Lister<Service> services) {
    return services.selecting(pod.namespace(), pod.metadata().labels()).stream().filter(Backends::usesSelector)
        .map(ObjectKey::of);
  }

  /** Whether the pod belongs in the endpoints, ready or not. */
  static boolean canBeEndpoint(Pod pod, boolean alsoTerminating) {
    boolean hasIp = !pod.status().podIP().isEmpty() || !pod.status().podIPs().isEmpty();
    return !PodPhases.isTerminal(pod) && hasIp && (alsoTerminating || !pod.isDeleting());
  }

  static boolean publishesUnready(Service service) {
    return service.spec().publishNotReadyAddresses() || service.annotation(TOLERATES_UNREADY).equals("true");
  }

  static boolean isHeadless(Service service) {
    return service.spec().clusterIP().equals("None");
  }

  /** Returns the pod's hostname if its subdomain is this service; otherwise empty. */
  static String hostname(Pod pod, Service service) {
    var spec = pod.spec();
    return spec.subdomain().equals(service.name()) ? spec.hostname() : "";
  }

  static ObjectReference reference(Pod pod) {
    return ObjectReference.empty().setKind("Pod").setNamespace(pod.namespace()).setName(pod.name()).setUid(pod.uid());
  }

  /** The parts of a pod that matter for services. */
  static List<Object> relevantFields(Pod pod) {
    var status = pod.status();
    var spec = pod.spec();
    return List.of(pod.metadata().labels().json(), pod.metadata().deletionTimestampText(), status.phaseText(),
        status.podIP(), status.podIPs().json(), Pods.isReady(pod), spec.nodeName(), spec.hostname(), spec.subdomain());
  }
}
