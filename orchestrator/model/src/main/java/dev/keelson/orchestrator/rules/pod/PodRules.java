package dev.keelson.orchestrator.rules.pod;

import static dev.keelson.orchestrator.rules.check.MetadataRule.PREFIX_RECHECKED;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.fields.core.v1.ISCSIVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.PersistentVolumeSpecField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodTemplateField;
import dev.keelson.orchestrator.rules.fields.core.v1.VolumeField;

/** The rules of pods and PodTemplates. */
public final class PodRules {
  public static final KindRules<?> POD = KindRules.of(PodField::of, Pods::validateCreate)
      .withUpdateCheck(PodChanges::validateUpdate).status(PodStatuses::validateUpdate).with(PREFIX_RECHECKED);
  public static final KindRules<?> POD_TEMPLATE =
      KindRules.of(PodTemplateField::of, template -> PodSpecs.template(template.template()));

  private PodRules() {}

  /** Checks a persistent volume's source, for the types that pod volumes also have. */
  public static void volumeSource(PersistentVolumeSpecField volume, String type) {
    Volumes.source(VolumeField.of(volume), type);
  }

  public static void iscsi(ISCSIVolumeSourceField source) {
    InTreeVolumes.iscsi(source, "must be valid format");
  }

  /** Checks a RuntimeClass's overhead by the rules for a container's limits. */
  public static void overhead(FieldValue amounts) {
    Resources.overhead(amounts);
  }
}
