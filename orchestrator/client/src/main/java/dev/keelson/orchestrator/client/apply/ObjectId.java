package dev.keelson.orchestrator.client.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.List;
import java.util.Optional;

/**
 * Identifies an object in every version of its API.
 *
 * @param namespace empty for a cluster-scoped object
 */
public record ObjectId(String group, String kind, String namespace, String name) {
  /** Takes the namespace as written; {@link ServedKinds} corrects it for the scope of the kind. */
  public static ObjectId of(JsonNode tree) {
    var object = ApiObject.of(tree);
    var kind = object.kind();
    var group = object.apiVersion().replaceFirst("/?[^/]*$", "");
    return new ObjectId(group.equals("extensions") ? successor(kind) : group, kind, object.namespace(), object.name());
  }

  /** Maps the group {@code extensions} to its successor, so that changing a manifest's apiVersion prunes nothing. */
  private static String successor(String kind) {
    return switch (kind) {
      case "Ingress", "NetworkPolicy" -> "networking.k8s.io";
      case "PodSecurityPolicy" -> "policy";
      default -> "apps";
    };
  }

  /** The inverse of {@link #text}. */
  static Optional<ObjectId> parse(String text) {
    var parts = text.split("/", -1);
    return parts.length != 4 || parts[3].isEmpty() || List.of(parts).contains("..") ? Optional.empty()
        : Optional.of(new ObjectId(parts[0], parts[1], parts[2], parts[3]));
  }

  String text() {
    return String.join("/", group, kind, namespace, name);
  }

  public boolean is(String otherGroup, String otherKind) {
    return group.equals(otherGroup) && kind.equals(otherKind);
  }

  public boolean isCrd() {
    return is("apiextensions.k8s.io", "CustomResourceDefinition");
  }

  /** Whether deleting it would delete data: a namespace takes its content with it, and a CRD its objects. */
  public boolean holdsData() {
    return isCrd() || is("", "Namespace") || is("", "PersistentVolumeClaim") || is("", "PersistentVolume");
  }

  /** Returns the apply order: prerequisites first, and objects that could intercept requests last. */
  public int stage() {
    if (isCrd() || is("", "Namespace")) {
      return 0;
    }
    return group.equals("admissionregistration.k8s.io") || group.equals("apiregistration.k8s.io") ? 2 : 1;
  }

  @Override
  public String toString() {
    return kind + " " + new ObjectKey(namespace, name);
  }
}
