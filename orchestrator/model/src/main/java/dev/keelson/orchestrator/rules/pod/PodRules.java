package dev.keelson.orchestrator.rules.pod;

import static dev.keelson.orchestrator.rules.check.MetadataRule.PREFIX_RECHECKED;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.KindRules;

/** The rules of pods and PodTemplates. */
public final class PodRules {
  public static final KindRules POD =
      KindRules.of(Pods::created).changing(PodChanges::changed).status(PodStatuses::changed).with(PREFIX_RECHECKED);
  public static final KindRules POD_TEMPLATE = KindRules.of(template -> PodSpecs.template(template.at("template")));

  private PodRules() {}

  /** For persistent volumes, which share most types of sources with pods. */
  public static void volumeSource(FieldValue volume, String type) {
    Volumes.source(volume, type);
  }

  /** Of a persistent volume. */
  public static void iscsi(FieldValue source) {
    InTreeVolumes.iscsi(source, "must be valid format");
  }

  /** Of a RuntimeClass, which has the rules of a container's limits. */
  public static void overhead(FieldValue amounts) {
    Resources.overhead(amounts);
  }
}
