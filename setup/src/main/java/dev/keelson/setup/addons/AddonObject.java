package dev.keelson.setup.addons;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.Metadata;

/** An object of an add-on, as its manifest describes it or as the cluster has it. */
record AddonObject(ResourceType type, ObjectNode body) {
  static AddonObject of(ObjectNode body) {
    var version = body.path("apiVersion").asText();
    var kind = body.path("kind").asText();
    return new AddonObject(ResourceTypes.ALL.stream()
        .filter(type -> type.apiVersion().equals(version) && type.kind().equals(kind)).findFirst()
        .orElseThrow(() -> new IllegalStateException("ResourceTypes lacks " + version + " " + kind)), body);
  }

  ObjectKey key() {
    return ObjectKey.of(body);
  }

  boolean isClaim() {
    return type.equals(ResourceTypes.PERSISTENT_VOLUME_CLAIMS);
  }

  /** Whether deleting it would delete data. A namespace takes its claims with it. */
  boolean holdsData() {
    return isClaim() || type.equals(ResourceTypes.NAMESPACES);
  }

  /** A Deployment is ready when its rollout is complete, and any other object as soon as it exists. */
  boolean isReady() {
    if (!type.equals(ResourceTypes.DEPLOYMENTS)) {
      return true;
    }
    var status = body.path("status");
    int wanted = body.at("/spec/replicas").asInt();
    return wanted > 0 && status.path("observedGeneration").asLong() >= Metadata.generation(body)
        && status.path("replicas").asInt() == wanted && status.path("updatedReplicas").asInt() == wanted
        && status.path("availableReplicas").asInt() == wanted;
  }

  @Override
  public String toString() {
    return type.kind() + " " + key();
  }
}
