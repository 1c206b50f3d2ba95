package dev.keelson.orchestrator.quota;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.pod.PodClaims;
import java.util.Optional;
import java.util.function.Function;

/**
 * The other objects that the usage of a ResourceClaim depends on.
 *
 * @param deviceClass by its name
 * @param servedPod for a claim, the pod for whose extended resources a scheduler has created it. That pod is charged
 *     for the same devices. Any user can set an owner, so that alone is no proof
 */
public record DeviceLookup(
    Function<String, Optional<ObjectNode>> deviceClass, Function<JsonNode, Optional<ObjectNode>> servedPod) {
  /** The owner of a claim that is marked as one for extended resources; {@code pods} finds a pod by its name. */
  public static Optional<ObjectNode> owner(JsonNode claim, Function<String, Optional<ObjectNode>> pods) {
    var owner = claim.at("/metadata/ownerReferences/0");
    if (!claim.at("/metadata/annotations").has(PodClaims.EXTENDED_ANNOTATION)
        || !owner.path("kind").asText().equals("Pod")) {
      return Optional.empty();
    }
    return pods.apply(owner.path("name").asText()).filter(pod -> Metadata.uid(pod).equals(owner.path("uid").asText()));
  }
}
