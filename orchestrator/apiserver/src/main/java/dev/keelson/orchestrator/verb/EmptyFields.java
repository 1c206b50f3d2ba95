package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.verb.Change.Desired;
import java.util.Optional;

/** Restores the few empty maps that decoding drops but Kubernetes' update validation treats as present. */
final class EmptyFields {
  private EmptyFields() {}

  /** Returns the JSON pointer of such a map, if the update has one. */
  static Optional<String> find(Resource resource, Desired desired, ObjectNode old) {
    return significantPointer(resource, old).filter(pointer ->
        desired.object().at(pointer).isMissingNode() && desired.undecoded().get().at(pointer).isObject());
  }

  /** Not listed: a ConfigMap's data defaults to an empty map, and a VolumeAttributesClass always has parameters. */
  private static Optional<String> significantPointer(Resource resource, ObjectNode old) {
    return switch (resource.qualified()) {
      case "configmaps" -> ConfigMap.of(old).immutable().orElse(false) ? Optional.of("/binaryData") : Optional.empty();
      case "secrets" -> Secret.of(old).immutable().orElse(false) ? Optional.of("/data") : Optional.empty();
      case "persistentvolumeclaims" -> Optional.of("/spec/resources/requests");
      case "storageclasses.storage.k8s.io" -> Optional.of("/parameters");
      default -> Optional.empty();
    };
  }

  /** Returns a copy with the map, for validation. */
  static ObjectNode withEmptyMap(ObjectNode object, String pointer) {
    var copy = object.deepCopy();
    copy.withObject(pointer);
    return copy;
  }
}
