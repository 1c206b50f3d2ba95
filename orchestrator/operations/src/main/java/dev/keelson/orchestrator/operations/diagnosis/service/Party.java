package dev.keelson.orchestrator.operations.diagnosis.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.operations.diagnosis.service.ServiceFacts.Namespace;
import java.util.Optional;

/**
 * One end of a connection, as network policies see it.
 *
 * @param pod empty for an address that selectors do not match, such as that of a pod with hostNetwork
 * @param node empty if it is not known
 */
record Party(String address, Optional<ObjectNode> pod, String node, Namespace namespace) {
  static final String NAME_LABEL = "kubernetes.io/metadata.name";

  static Party of(String address, Optional<ObjectNode> pod, String node, Namespace namespace) {
    return new Party(address, pod.filter(each -> !each.path("spec").path("hostNetwork").asBoolean(false)), node,
        namespace);
  }

  JsonNode labels() {
    return pod.orElseThrow().path("metadata").path("labels");
  }

  /** Without the permission to get the namespace, only the label that every namespace has is known. */
  JsonNode namespaceLabels() {
    return namespace.labels().orElseGet(() -> JsonNodeFactory.instance.objectNode().put(NAME_LABEL, namespace.name()));
  }
}
