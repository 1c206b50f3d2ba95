package dev.keelson.orchestrator.client;

import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.view.View;

/** The part of a pod that network policies need: its labels, its node, its addresses and its ports. */
public final class PodNetworking {
  private PodNetworking() {}

  /** Removes everything else. Annotations and managed fields go too, because they repeat the specification. */
  public static void trim(Pod pod) {
    retain(pod.metadata(), ObjectMeta.NAME_FIELD, ObjectMeta.NAMESPACE_FIELD, ObjectMeta.UID_FIELD,
        ObjectMeta.RESOURCE_VERSION_FIELD, ObjectMeta.CREATION_TIMESTAMP_FIELD, ObjectMeta.LABELS_FIELD);
    var spec = pod.spec();
    retain(spec, PodSpec.NODE_NAME_FIELD, PodSpec.HOST_NETWORK_FIELD, PodSpec.INIT_CONTAINERS_FIELD,
        PodSpec.CONTAINERS_FIELD);
    spec.initContainers().forEach(container -> retain(container, Container.NAME_FIELD, Container.PORTS_FIELD));
    spec.containers().forEach(container -> retain(container, Container.NAME_FIELD, Container.PORTS_FIELD));
    retain(pod.status(), PodStatus.PHASE_FIELD, PodStatus.POD_IPS_FIELD);
  }

  private static void retain(View part, String... fields) {
    if (part.isPresent()) {
      part.tree().retain(fields);
    }
  }
}
