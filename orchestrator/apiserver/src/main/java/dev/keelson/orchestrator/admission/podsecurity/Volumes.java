package dev.keelson.orchestrator.admission.podsecurity;

import dev.keelson.orchestrator.types.core.v1.Volume;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks that restricted pods use only volumes that the cluster provides. */
final class Volumes {
  private static final Set<String> RESTRICTED = Set.of("hostPath", "gcePersistentDisk", "awsElasticBlockStore",
      "gitRepo", "nfs", "iscsi", "glusterfs", "rbd", "flexVolume", "cinder", "cephfs", "flocker", "fc", "azureFile",
      "vsphereVolume", "quobyte", "azureDisk", "photonPersistentDisk", "portworxVolume", "scaleIO", "storageos");

  private Volumes() {}

  static Optional<Finding> find(PodView pod) {
    var bad = new ArrayList<String>();
    var types = new TreeSet<String>();
    for (var volume : pod.spec().volumes()) {
      if (!isAllowed(volume)) {
        bad.add(volume.name());
        types.add(type(volume));
      }
    }
    return bad.isEmpty() ? Finding.NONE : Finding.of("restricted volume types", Wording.pluralize("volume", bad) + " "
        + Wording.quoted(bad) + " " + Wording.use(bad) + " " + Wording.pluralize("restricted volume type", types) + " "
        + Wording.quoted(types));
  }

  private static boolean isAllowed(Volume volume) {
    return volume.hasConfigMap() || volume.hasCsi() || volume.hasDownwardAPI() || volume.hasEmptyDir()
        || volume.hasEphemeral() || volume.hasImage() || volume.hasPersistentVolumeClaim() || volume.hasProjected()
        || volume.hasSecret();
  }

  private static String type(Volume volume) {
    return RESTRICTED.stream().filter(volume.json()::has).findFirst().orElse("unknown");
  }
}
