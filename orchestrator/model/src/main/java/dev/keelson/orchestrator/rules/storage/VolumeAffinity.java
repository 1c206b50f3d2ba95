package dev.keelson.orchestrator.rules.storage;

import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.PersistentVolumeField;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorRequirement;
import dev.keelson.orchestrator.types.core.v1.VolumeNodeAffinity;
import dev.keelson.orchestrator.value.Labels;
import java.util.List;

/** Validates updates of a volume's node affinity, in which only a beta label may change, to its successor. */
final class VolumeAffinity {
  private VolumeAffinity() {}

  static void validateUpdate(PersistentVolumeField volume, PersistentVolumeField old) {
    var affinity = volume.spec().nodeAffinity();
    var before = old.spec().nodeAffinity();
    if (before.present()) {
      Values.unchanged(affinity.shownAs(volume.pseudoField("nodeAffinity")),
          before.with(renamed(before.view(), requirements(affinity.view())).json()),
          "field is immutable, except for updating from beta label to GA");
    }
  }

  private static VolumeNodeAffinity renamed(VolumeNodeAffinity old, List<NodeSelectorRequirement> wanted) {
    var copy = old.copy();
    var stored = requirements(copy);
    for (int i = 0; i < Math.min(stored.size(), wanted.size()); i++) {
      // As in Kubernetes, an empty key in place of another label is refused only as an invalid key.
      if (wanted.get(i).key().equals(Labels.SUCCESSORS.getOrDefault(stored.get(i).key(), ""))) {
        stored.get(i).setKey(wanted.get(i).key());
      }
    }
    return copy;
  }

  private static List<NodeSelectorRequirement> requirements(VolumeNodeAffinity affinity) {
    return affinity.required().nodeSelectorTerms().stream().flatMap(term -> term.matchExpressions().stream()).toList();
  }
}
