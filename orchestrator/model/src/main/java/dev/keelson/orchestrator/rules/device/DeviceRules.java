package dev.keelson.orchestrator.rules.device;

import static dev.keelson.orchestrator.rules.check.MetadataRule.PREFIX_RECHECKED;

import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.Change;
import dev.keelson.orchestrator.rules.check.ClaimTemplates;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.check.Values;

/** The rules of the kinds of {@code resource.k8s.io}. */
public final class DeviceRules {
  private static final Change SAME_SPEC = Values.unchanging("spec");

  public static final KindRules DEVICE_CLASS = KindRules.of(DeviceRules::deviceClass).with(PREFIX_RECHECKED);
  public static final KindRules RESOURCE_CLAIM =
      KindRules.of(claim -> ClaimSpecs.check(claim.at("spec")), SAME_SPEC).status(ClaimStatuses::changed)
          .with(PREFIX_RECHECKED);
  public static final KindRules RESOURCE_CLAIM_TEMPLATE = KindRules.of(DeviceRules::template, SAME_SPEC)
      .with(PREFIX_RECHECKED);
  public static final KindRules RESOURCE_SLICE = KindRules.of(slice -> Slices.check(slice.at("spec")),
      (slice, old) -> Slices.changed(slice.at("spec"), old.at("spec")));

  private DeviceRules() {}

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
    ClaimTemplates.metadata(template.at("spec"));
    ClaimSpecs.check(template.at("spec", "spec"));
  }
}
