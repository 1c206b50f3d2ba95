package dev.keelson.orchestrator.controller.pods;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import java.util.Optional;

/** Reads and writes {@code metadata.ownerReferences}, one of which is the controller. */
public final class OwnerReferences {
  private OwnerReferences() {}

  /** The reference to the controller; there is at most one. */
  public static Optional<JsonNode> controller(JsonNode object) {
    for (var reference : object.path("metadata").path("ownerReferences")) {
      if (reference.path("controller").asBoolean(false)) {
        return Optional.of(reference);
      }
    }
    return Optional.empty();
  }

  /** The uid of the controller; empty for none. */
  public static String controllerUid(JsonNode object) {
    return controller(object).map(reference -> reference.path("uid").asText("")).orElse("");
  }

  /**
   * The name of the controller, if it has this kind and group.
   *
   * @param group empty for the core group
   */
  public static Optional<String> controllerName(JsonNode object, String group, String kind) {
    var reference = controller(object).orElse(MissingNode.getInstance());
    return reference.path("kind").asText().equals(kind) && group(reference.path("apiVersion").asText()).equals(group)
        ? Optional.of(reference.path("name").asText())
        : Optional.empty();
  }

  private static String group(String apiVersion) {
    int slash = apiVersion.indexOf('/');
    return slash < 0 ? "" : apiVersion.substring(0, slash);
  }

  /** A reference that puts the owner in charge and keeps it from vanishing first. */
  public static ObjectNode controlledBy(JsonNode owner) {
    return JsonNodeFactory.instance.objectNode()
        .put("apiVersion", owner.path("apiVersion").asText())
        .put("kind", owner.path("kind").asText())
        .put("name", Metadata.name(owner))
        .put("uid", Metadata.uid(owner))
        .put("controller", true)
        .put("blockOwnerDeletion", true);
  }
}
