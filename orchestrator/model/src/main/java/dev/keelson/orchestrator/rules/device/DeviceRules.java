package dev.keelson.orchestrator.rules.device;

import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.Change;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.check.Metadata;
import dev.keelson.orchestrator.rules.check.SemanticEquality;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.List;

/** The rules of the kinds of {@code resource.k8s.io}. */
public final class DeviceRules {
  private static final Change SAME_SPEC = DeviceRules::sameSpec;
  private static final List<String> NOT_IN_TEMPLATES = List.of("name", "generateName", "namespace", "selfLink",
      "resourceVersion", "generation", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds",
      "ownerReferences", "finalizers", "managedFields");

  public static final KindRules DEVICE_CLASS = KindRules.of(DeviceRules::deviceClass);
  public static final KindRules RESOURCE_CLAIM =
      KindRules.of(claim -> ClaimSpecs.check(claim.at("spec")), SAME_SPEC).status(ClaimStatuses::changed);
  public static final KindRules RESOURCE_CLAIM_TEMPLATE = KindRules.of(DeviceRules::template, SAME_SPEC);
  public static final KindRules RESOURCE_SLICE = KindRules.of(slice -> Slices.check(slice.at("spec")),
      (slice, old) -> Slices.changed(slice.at("spec"), old.at("spec")));

  private DeviceRules() {}

  /** False, 0 and an empty name of an attribute are not the same as none. */
  private static void sameSpec(FieldValue object, FieldValue old) {
    var spec = object.at("spec");
    var before = old.at("spec").node();
    if (!SemanticEquality.sameWithZeros(spec.node(), before)
        || !spec.node().findValues("distinctAttribute").equals(before.findValues("distinctAttribute"))) {
      spec.invalid(Values.IMMUTABLE);
    }
  }

  private static void deviceClass(FieldValue deviceClass) {
    var spec = deviceClass.at("spec");
    ClaimSpecs.selectors(spec.at("selectors"));
    Lists.bounded(spec.at("config"), ClaimSpecs.ITEMS_MAX, ClaimSpecs::opaque);
    var resource = spec.at("extendedResourceName");
    if (resource.present() && !Amounts.isExtended(resource.text())) {
      resource.invalid("must be a valid extended resource name");
    }
  }

  private static void template(FieldValue template) {
    var metadata = template.at("spec", "metadata");
    Metadata.template(metadata.with(template.at("spec").node()));
    NOT_IN_TEMPLATES.stream().map(metadata::at).filter(field -> !field.blank())
        .forEach(field -> field.forbidden("cannot be set"));
    if (!metadata.at("uid").blank()) {
      metadata.at("uID").forbidden("cannot be set"); // as Kubernetes spells it here
    }
    ClaimSpecs.check(template.at("spec", "spec"));
  }
}
