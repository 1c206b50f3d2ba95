package dev.keelson.orchestrator.controller.volume;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Adds and removes the finalizer that keeps an object while it is used. */
record Protection(String finalizer) {
  static final Protection OF_CLAIMS = new Protection("kubernetes.io/pvc-protection");
  static final Protection OF_VOLUMES = new Protection("kubernetes.io/pv-protection");
  static final Protection OF_ATTRIBUTES_CLASSES = new Protection("kubernetes.io/vac-protection");

  /** The object to write, if its finalizer has to change: added while it exists, removed when it is no longer used. */
  Optional<ObjectNode> change(ObjectNode object, BooleanSupplier used) {
    var finalizers = Metadata.finalizers(object);
    boolean isProtected = finalizers.contains(finalizer);
    if (Metadata.isDeleting(object)) {
      if (!isProtected || used.getAsBoolean()) {
        return Optional.empty();
      }
      finalizers.remove(finalizer);
    } else if (isProtected) {
      return Optional.empty();
    } else {
      finalizers.add(finalizer);
    }
    var changed = object.deepCopy();
    Metadata.finalizers(changed, finalizers);
    return Optional.of(changed);
  }
}
