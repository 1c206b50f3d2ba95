package dev.keelson.orchestrator.rules.device;

import static dev.keelson.orchestrator.rules.check.MetadataRule.PREFIX_RECHECKED;

import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.resource.v1.DeviceClassField;
import dev.keelson.orchestrator.rules.fields.resource.v1.ResourceClaimField;
import dev.keelson.orchestrator.rules.fields.resource.v1.ResourceClaimTemplateField;
import dev.keelson.orchestrator.rules.fields.resource.v1.ResourceSliceField;
import dev.keelson.orchestrator.rules.meta.ClaimTemplates;

/** The rules of the kinds of {@code resource.k8s.io}. */
public final class DeviceRules {
  public static final KindRules<?> DEVICE_CLASS = KindRules.of(DeviceClassField::of, DeviceRules::deviceClass)
      .with(PREFIX_RECHECKED);
  public static final KindRules<?> RESOURCE_CLAIM = KindRules.of(ResourceClaimField::of,
      claim -> ClaimSpecs.check(claim.spec()), (claim, old) -> Values.unchanged(claim.spec(), old.spec()))
      .status(ClaimStatuses::validateUpdate).with(PREFIX_RECHECKED);
  public static final KindRules<?> RESOURCE_CLAIM_TEMPLATE = KindRules.of(ResourceClaimTemplateField::of,
      DeviceRules::template, (template, old) -> Values.unchanged(template.spec(), old.spec())).with(PREFIX_RECHECKED);
  public static final KindRules<?> RESOURCE_SLICE = KindRules.of(ResourceSliceField::of,
      slice -> Slices.check(slice.spec()), (slice, old) -> Slices.validateUpdate(slice.spec(), old.spec()));

  private DeviceRules() {}

  private static void deviceClass(DeviceClassField deviceClass) {
    var spec = deviceClass.spec();
    ClaimSpecs.selectors(spec.selectors());
    Lists.bounded(spec.config(), ClaimSpecs.ITEMS_MAX, config -> ClaimSpecs.opaque(config.opaque()));
    var resource = spec.extendedResourceName();
    if (resource.present() && !Amounts.isExtended(resource.text())) {
      resource.invalid("must be a valid extended resource name");
    }
  }

  private static void template(ResourceClaimTemplateField template) {
    ClaimTemplates.metadata(template.spec());
    ClaimSpecs.check(template.spec().spec());
  }
}
