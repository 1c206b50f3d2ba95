package dev.keelson.orchestrator.rules.storage;

import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.Difference;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.pod.VolumeClaims;
import java.util.List;
import java.util.stream.Stream;

/** Validates updates of persistent volume claims. */
final class Claims {
  private static final List<String> RESIZE_STATES = List.of("ControllerResizeInProgress", "ControllerResizeInfeasible",
      "NodeResizeInProgress", "NodeResizeInfeasible", "NodeResizePending");

  private Claims() {}

  static void changed(FieldValue claim, FieldValue old) {
    var spec = claim.at("spec");
    var before = old.at("spec");
    VolumeClaims.spec(spec, spec.exact()
        && Stream.of("dataSource", "dataSourceRef").noneMatch(source -> before.at(source, "apiGroup").present()));
    if (!(spec.node() instanceof ObjectNode fields) || !(before.node() instanceof ObjectNode oldFields)) {
      return;
    }
    var left = fields.deepCopy();
    var right = oldFields.deepCopy();
    // The controller binds the claim, and gives a class to one that was made before there was a default.
    Stream.of("volumeName", "storageClassName")
        .filter(field -> spec.exact() ? !before.at(field).present() : before.at(field).blank())
        .forEach(field -> List.of(left, right).forEach(copy -> copy.remove(field)));
    if (old.at("status", "phase").is("Bound")) {
      if (spec.at("resources", "requests").present()) { // removing all requests is no resize
        List.of(left, right).forEach(Claims::withoutSize);
      }
      List.of(left, right).forEach(copy -> copy.remove(VolumeAttributes.FIELD));
    }
    if (!spec.with(left).sameAs(before.with(right))) {
      spec.forbidden("spec is immutable after creation except resources.requests and volumeAttributesClassName for"
          + " bound claims\n" + Difference.of(before.node(), spec.node()));
    }
    var size = spec.at("resources", "requests").at("storage");
    if ((Amounts.compare(before.at("resources", "requests", "storage"), size) > 0 || !size.present())
        && !mayShrinkTo(size, old.at("status", "capacity", "storage"))) {
      size.forbidden("field can not be less than status.capacity");
    }
    Values.unchanged(spec.at("volumeMode").shownAs(claim.at("volumeMode")), before.at("volumeMode"));
    VolumeAttributes.ofChangedClaim(claim, old);
  }

  /** A failed expansion may be retried with a smaller size. */
  private static boolean mayShrinkTo(FieldValue size, FieldValue capacity) {
    return size.exact() ? Amounts.compare(size.orZero(), capacity.orZero()) > 0 : Amounts.compare(size, capacity) >= 0;
  }

  static void statusChanged(FieldValue claim, FieldValue old) {
    if (!claim.exact()) {
      return;
    }
    claim.at("status", "capacity").entries().forEach(Claims::validQuantity);
    var amounts = claim.at("status", "allocatedResources");
    for (var name : amounts.keys()) {
      var shown = amounts.with(TextNode.valueOf(name));
      resourceName(shown);
      if (shown.passes(Claims::resourceName)) {
        validQuantity(amounts.key(name));
      }
    }
    var states = claim.at("status", "allocatedResourceStatuses");
    for (var name : states.keys()) {
      var shown = states.with(TextNode.valueOf(name));
      resourceName(shown);
      if (!RESIZE_STATES.contains(states.key(name).text())) {
        shown.unsupported(RESIZE_STATES);
      }
    }
  }

  static void validQuantity(FieldValue amount) {
    Amounts.of(amount).filter(quantity -> amount.exact() && quantity.amount().signum() < 0).ifPresent(quantity ->
        amount.invalid(LongNode.valueOf(quantity.amount().longValue()), "must be a valid resource quantity"));
  }

  private static void resourceName(FieldValue name) {
    if (!name.passes(Values::qualifiedName)) {
      Values.qualifiedName(name);
    } else if (Amounts.isNative(name.text())) {
      Values.supported(name, List.of("storage"));
    }
  }

  private static void withoutSize(ObjectNode spec) {
    if (spec.path("resources").path("requests") instanceof ObjectNode requests) {
      requests.remove("storage");
    }
  }
}
