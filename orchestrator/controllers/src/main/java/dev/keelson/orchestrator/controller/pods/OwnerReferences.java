package dev.keelson.orchestrator.controller.pods;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads and writes {@code metadata.ownerReferences}, one of which is the controller. */
public final class OwnerReferences {
  private OwnerReferences() {}

  /** The uid of the controller; empty for none. */
  public static String controllerUid(ApiObject object) {
    return object.controller().map(OwnerReference::uid).orElse("");
  }

  /** The name of the controller, if it has this kind and group. */
  public static Optional<String> controllerName(ApiObject object, ObjectType<?> type) {
    var reference = object.controller().orElse(OwnerReference.ABSENT);
    return reference.kind().equals(type.kind()) && group(reference).equals(type.group())
        ? Optional.of(reference.name())
        : Optional.empty();
  }

  /** The key of the controller, if it has this kind and group. The kind must be namespaced. */
  public static Optional<ObjectKey> controllerKey(ApiObject object, ObjectType<?> type) {
    return controllerName(object, type).map(name -> new ObjectKey(object.namespace(), name));
  }

  /** The owners to reconcile when a child changes: its controller, or without one all that may adopt it. */
  public static <T extends ApiObject> Stream<ObjectKey> controllerOrAdopters(
      ApiObject child, Lister<T> owners, Function<T, LabelSelector> selector) {
    if (child.controller().isPresent()) {
      return controllerKey(child, owners.type()).stream();
    }
    var labels = child.metadata().labels();
    return owners.inNamespace(child.namespace()).stream()
        .filter(owner -> selector.apply(owner).matches(labels))
        .map(ObjectKey::of);
  }

  /** Returns the owner's API group; empty for the core group. */
  public static String group(OwnerReference reference) {
    var apiVersion = reference.apiVersion();
    int slash = apiVersion.indexOf('/');
    return slash < 0 ? "" : apiVersion.substring(0, slash);
  }

  /** Returns a controller reference that blocks the owner's foreground deletion. */
  public static OwnerReference controlledBy(ApiObject owner) {
    return OwnerReference.empty()
        .setApiVersion(owner.apiVersion())
        .setKind(owner.kind())
        .setName(owner.name())
        .setUid(owner.uid())
        .setController(true)
        .setBlockOwnerDeletion(true);
  }
}
