package dev.keelson.orchestrator.rules.storage;

import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.Difference;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.PersistentVolumeClaimField;
import dev.keelson.orchestrator.rules.pod.VolumeClaims;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimSpec;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import java.util.List;
import java.util.stream.Stream;

/** Validates updates of persistent volume claims. */
final class Claims {
  private static final List<String> RESIZE_STATES = List.of("ControllerResizeInProgress", "ControllerResizeInfeasible",
      "NodeResizeInProgress", "NodeResizeInfeasible", "NodeResizePending");

  private Claims() {}

  static void validateUpdate(PersistentVolumeClaimField claim, PersistentVolumeClaimField old) {
    var spec = claim.spec();
    var before = old.spec();
    VolumeClaims.spec(spec, !spec.legacyRules()
        && !before.dataSource().apiGroup().present() && !before.dataSourceRef().apiGroup().present());
    checkClassAnnotation(claim, old);
    if (!spec.view().isPresent() || !before.view().isPresent()) {
      return;
    }
    var left = spec.view().copy();
    var right = before.view().copy();
    // The controller binds the claim, and gives a class to one that was created before there was a default.
    var settable = contradictsAnnotation(claim, old) ? Stream.of(before.volumeName())
        : Stream.of(before.volumeName(), before.storageClassName());
    settable.filter(field -> spec.legacyRules() ? field.blank() : !field.present())
        .forEach(field -> List.of(left, right).forEach(copy -> copy.tree().remove(field.fieldName())));
    if (old.status().phase().is("Bound")) {
      if (spec.resources().requests().present()) { // removing all requests is no resize
        List.of(left, right).forEach(Claims::removeSize);
      }
      List.of(left, right).forEach(PersistentVolumeClaimSpec::removeVolumeAttributesClassName);
    }
    if (!spec.with(left.json()).sameAs(before.with(right.json()))) {
      spec.forbidden("spec is immutable after creation except resources.requests and volumeAttributesClassName for"
          + " bound claims\n" + Difference.of(before.node(), spec.node()));
    }
    var size = spec.resources().requests().dottedKey("storage");
    if ((Amounts.compare(before.resources().requests().dottedKey("storage"), size) > 0 || !size.present())
        && !mayShrinkTo(size, old.status().capacity().dottedKey("storage"))) {
      size.forbidden("field can not be less than status.capacity");
    }
    Values.unchanged(spec.volumeMode().shownAs(claim.pseudoField("volumeMode")), before.volumeMode());
    VolumeAttributes.checkClaimUpdate(claim, old);
  }

  /** The annotation may be removed only by the update that moves its value to the spec. */
  private static void checkClassAnnotation(PersistentVolumeClaimField claim, PersistentVolumeClaimField old) {
    var annotation = classAnnotation(claim);
    var stored = classAnnotation(old).text();
    boolean moved = !annotation.present() && !old.spec().storageClassName().present()
        && claim.spec().storageClassName().is(stored);
    if (!claim.legacyRules() && !moved && !annotation.is(stored)) {
      annotation.invalid(Values.IMMUTABLE);
    }
  }

  private static boolean contradictsAnnotation(PersistentVolumeClaimField claim, PersistentVolumeClaimField old) {
    var stored = classAnnotation(old);
    return !claim.legacyRules() && stored.present() && !claim.spec().storageClassName().is(stored.text());
  }

  private static FieldValue classAnnotation(PersistentVolumeClaimField claim) {
    return claim.metadata().annotations().dottedKey(VolumeAnnotations.OLD_CLASS);
  }

  /** A failed expansion may be retried with a smaller size. */
  private static boolean mayShrinkTo(FieldValue size, FieldValue capacity) {
    return size.legacyRules()
        ? Amounts.compare(size, capacity) >= 0 : Amounts.compare(size.orZero(), capacity.orZero()) > 0;
  }

  static void validateStatusUpdate(PersistentVolumeClaimField claim, PersistentVolumeClaimField old) {
    if (claim.legacyRules()) {
      return;
    }
    claim.status().capacity().entries().forEach(Claims::validQuantity);
    var amounts = claim.status().allocatedResources();
    for (var name : amounts.keys()) {
      var shown = amounts.with(TextNode.valueOf(name));
      resourceName(shown);
      if (shown.passes(Claims::resourceName)) {
        validQuantity(amounts.key(name));
      }
    }
    var states = claim.status().allocatedResourceStatuses();
    for (var name : states.keys()) {
      var shown = states.with(TextNode.valueOf(name));
      resourceName(shown);
      if (!RESIZE_STATES.contains(states.key(name).text())) {
        shown.unsupported(RESIZE_STATES);
      }
    }
  }

  static void validQuantity(FieldValue amount) {
    Amounts.of(amount).filter(quantity -> quantity.amount().signum() < 0).ifPresent(quantity ->
        amount.invalid(LongNode.valueOf(quantity.amount().longValue()), "must be a valid resource quantity"));
  }

  private static void resourceName(FieldValue name) {
    if (!name.passes(Values::qualifiedName)) {
      Values.qualifiedName(name);
    } else if (Amounts.isNative(name.text())) {
      Values.supported(name, List.of("storage"));
    }
  }

  private static void removeSize(PersistentVolumeClaimSpec spec) {
    spec.resources().requests().texts().remove("storage");
  }
}
