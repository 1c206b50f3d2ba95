package dev.keelson.orchestrator.rules.meta;

import dev.keelson.orchestrator.rules.check.FieldValue;
import java.util.stream.Stream;

/** Checks the metadata in templates for claims of volumes and devices, which has only labels and annotations. */
public final class ClaimTemplates {
  private ClaimTemplates() {}

  public static void metadata(FieldValue template) {
    var metadata = Metadata.of(template);
    Metadata.template(metadata.with(template.node()));
    Stream.of(metadata.name(), metadata.generateName(), metadata.namespace(), metadata.selfLink(),
        metadata.resourceVersion(), metadata.generation(), metadata.creationTimestamp(), metadata.deletionTimestamp(),
        metadata.deletionGracePeriodSeconds(), metadata.ownerReferences(), metadata.finalizers(),
        metadata.managedFields()).filter(field -> !field.blank()).forEach(field -> field.forbidden("cannot be set"));
    if (!metadata.uid().blank()) {
      metadata.pseudoField("uID").forbidden("cannot be set");
    }
  }
}
