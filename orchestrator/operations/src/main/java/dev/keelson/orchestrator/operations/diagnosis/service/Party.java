package dev.keelson.orchestrator.operations.diagnosis.service;

import dev.keelson.orchestrator.operations.diagnosis.service.ServiceFacts.NamespaceFacts;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Map;
import java.util.Optional;

/**
 * One end of a connection, as network policies see it.
 *
 * @param pod empty for an address that selectors do not match, such as that of a pod with hostNetwork
 * @param node empty if it is not known
 */
record Party(String address, Optional<Pod> pod, String node, NamespaceFacts namespace) {
  static final String NAME_LABEL = "kubernetes.io/metadata.name";

  static Party of(String address, Optional<Pod> pod, String node, NamespaceFacts namespace) {
    return new Party(address, pod.filter(each -> !each.spec().hostNetwork()), node, namespace);
  }

  Map<String, String> labels() {
    return pod.orElseThrow().metadata().labels();
  }

  /** Without the permission to get the namespace, only the label that every namespace has is known. */
  Map<String, String> namespaceLabels() {
    return namespace.labels().orElseGet(() -> Map.of(NAME_LABEL, namespace.name()));
  }
}
