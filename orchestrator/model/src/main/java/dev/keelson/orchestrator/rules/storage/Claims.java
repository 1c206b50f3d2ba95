package dev.keelson.orchestrator.rules.storage;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.Difference;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.LabelSelectors;
import dev.keelson.orchestrator.rules.check.SemanticEquality;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Validates persistent volume claims. */
final class Claims {
  static final Set<String> MODES = Set.of("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod");
  static final Set<String> VOLUME_MODES = Set.of("Block", "Filesystem");
  private static final List<String> RESIZE_STATES = List.of("ControllerResizeInProgress", "ControllerResizeInfeasible",
      "NodeResizeInProgress", "NodeResizeInfeasible", "NodeResizePending");

  private Claims() {}

  static void check(FieldValue claim) {
    var spec = claim.at("spec");
    if (spec.at("accessModes").blank()) {
      spec.at("accessModes").required("at least 1 access mode is required");
    }
    LabelSelectors.check(spec.at("selector"));
    modes(spec.at("accessModes"));
    var requests = spec.at("resources", "requests").shownAs(spec.at("resources"));
    if (requests.key("storage").present()) {
      Amounts.positive(requests.key("storage"));
    } else {
      requests.key("storage").required("");
    }
    if (!spec.at("storageClassName").blank()) {
      Values.subdomain(spec.at("storageClassName"));
    }
    Values.supportedIfPresent(spec.at("volumeMode"), VOLUME_MODES);
    source(spec);
    VolumeAttributes.ofClaim(spec);
  }

  static void modes(FieldValue modes) {
    modes.items().forEach(mode -> {
      if (!MODES.contains(mode.text())) {
        modes.with(mode.node()).unsupported(MODES);
      }
    });
    if (modes.size() > 1 && Values.texts(modes).contains("ReadWriteOncePod")) {
      modes.forbidden("may not use ReadWriteOncePod with other access modes");
    }
  }

  private static void source(FieldValue spec) {
    for (var field : List.of("dataSource", "dataSourceRef")) {
      var source = spec.at(field);
      if (source.present()) {
        Values.requiredText(source.at("name"));
        Values.requiredText(source.at("kind"));
        if (source.at("apiGroup").blank() && !source.at("kind").is("PersistentVolumeClaim")) {
          source.invalid(source.at("kind").text(),
              "must be 'PersistentVolumeClaim' when referencing the default apiGroup");
        } else if (spec.exact() && !source.at("apiGroup").blank()) {
          Values.subdomain(source.at("apiGroup"));
        }
      }
    }
    var source = spec.at("dataSource");
    var reference = spec.at("dataSourceRef");
    if (spec.exact() && source.present() && reference.present() && reference.at("namespace").blank()
        && !Stream.of("apiGroup", "kind", "name").allMatch(field -> source.at(field).is(reference.at(field).text())
            && source.at(field).present() == reference.at(field).present())) {
      spec.invalid(JsonNodeFactory.instance.objectNode(), "must match dataSourceRef");
    }
    if (spec.exact() && !reference.at("namespace").blank()) {
      Values.label(reference.at("namespace"));
      if (source.present()) {
        spec.invalid(JsonNodeFactory.instance.objectNode(),
            "may not be specified when dataSourceRef.namespace is specified");
      }
    }
  }

  static void changed(FieldValue claim, FieldValue old) {
    check(claim);
    var spec = claim.at("spec");
    var before = old.at("spec");
    if (!(spec.node() instanceof ObjectNode fields) || !(before.node() instanceof ObjectNode oldFields)) {
      return;
    }
    var left = fields.deepCopy();
    var right = oldFields.deepCopy();
    // The controller binds the claim, and gives a class to one that was made before there was a default.
    List.of("volumeName", "storageClassName").stream().filter(field -> before.at(field).blank())
        .forEach(field -> List.of(left, right).forEach(copy -> copy.remove(field)));
    if (old.at("status", "phase").is("Bound")) {
      List.of(left, right).forEach(Claims::withoutSize);
      List.of(left, right).forEach(copy -> copy.remove(VolumeAttributes.FIELD));
    }
    if (!SemanticEquality.same(left, right) || (claim.exact()
        && Stream.of("selector", VolumeAttributes.FIELD).anyMatch(field -> left.has(field) != right.has(field)))) {
      spec.forbidden("spec is immutable after creation except resources.requests and volumeAttributesClassName for"
          + " bound claims\n" + Difference.of(before.node(), spec.node()));
    }
    var size = spec.at("resources", "requests").at("storage");
    if ((Amounts.compare(before.at("resources", "requests", "storage"), size) > 0 || !size.present())
        && (Amounts.compare(old.at("status", "capacity", "storage"), size) > 0
            || (claim.exact() && !size.passes(Amounts::positive)))) {
      size.forbidden("field can not be less than status.capacity");
    }
    Values.unchanged(spec.at("volumeMode").shownAs(claim.at("volumeMode")), before.at("volumeMode"));
    VolumeAttributes.ofChangedClaim(claim, old);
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
