package dev.keelson.orchestrator.controller.volume;

import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttributesClass;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Adds and removes the finalizer that keeps an object while it is used. */
record ProtectionFinalizer<T extends ApiObject>(ObjectType<T> type, String finalizer) {
  static final ProtectionFinalizer<PersistentVolumeClaim> CLAIMS =
      new ProtectionFinalizer<>(PersistentVolumeClaim.TYPE, "kubernetes.io/pvc-protection");
  static final ProtectionFinalizer<PersistentVolume> VOLUMES =
      new ProtectionFinalizer<>(PersistentVolume.TYPE, "kubernetes.io/pv-protection");
  static final ProtectionFinalizer<VolumeAttributesClass> ATTRIBUTES_CLASSES =
      new ProtectionFinalizer<>(VolumeAttributesClass.TYPE, "kubernetes.io/vac-protection");

  /** The object to write, if its finalizer has to change: added while it exists, removed when it is no longer used. */
  Optional<T> reconcile(T object, BooleanSupplier used) {
    var finalizers = new ArrayList<>(object.metadata().finalizers());
    boolean isProtected = finalizers.contains(finalizer);
    if (object.isDeleting()) {
      if (!isProtected || used.getAsBoolean()) {
        return Optional.empty();
      }
      finalizers.remove(finalizer);
    } else if (isProtected) {
      return Optional.empty();
    } else {
      finalizers.add(finalizer);
    }
    var changed = type.view(object.copy().json());
    changed.editMetadata().setFinalizers(finalizers).omitEmpty();
    return Optional.of(changed);
  }
}
