package dev.keelson.orchestrator.warning;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.fields.core.v1.PersistentVolumeSpecField;
import dev.keelson.orchestrator.rules.fields.core.v1.VolumeField;
import dev.keelson.orchestrator.rules.fields.core.v1.VolumeResourceRequirementsField;
import dev.keelson.orchestrator.types.core.v1.DownwardAPIVolumeFile;
import dev.keelson.orchestrator.types.core.v1.KeyToPath;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Warnings about removed volume types, and about files of a volume that overwrite each other. */
public final class VolumeWarnings {
  private static final Map<String, String> DEPRECATED = Map.of(
      Volume.GIT_REPO_FIELD, "deprecated in v1.11, and disabled by default in v1.33+",
      Volume.PHOTON_PERSISTENT_DISK_FIELD, removalMessage(11, 16),
      Volume.SCALE_IO_FIELD, removalMessage(16, 22),
      Volume.FLOCKER_FIELD, removalMessage(22, 25),
      Volume.STORAGEOS_FIELD, removalMessage(22, 25),
      Volume.QUOBYTE_FIELD, removalMessage(22, 25),
      Volume.GLUSTERFS_FIELD, removalMessage(25, 26),
      Volume.CEPHFS_FIELD, removalMessage(28, 31),
      Volume.RBD_FIELD, removalMessage(28, 31));

  /** A file in a volume. {@code source} describes its source in a projected volume, and is otherwise empty. */
  private record VolumeFile(String path, String source) {
    static VolumeFile of(String path, String source) {
      int end = path.length();
      while (end > 0 && path.charAt(end - 1) == '/') {
        end--;
      }
      return new VolumeFile(path.substring(0, end), source);
    }

    boolean overlaps(VolumeFile other) {
      return contains(other) || other.contains(this);
    }

    private boolean contains(VolumeFile other) {
      return other.path.startsWith(path) && (other.path.equals(path) || other.path.charAt(path.length()) == '/');
    }

    String text() {
      return GoQuote.quote(path) + (source.isEmpty() ? "" : " (" + source + ")");
    }
  }

  private VolumeWarnings() {}

  private static String removalMessage(int deprecated, int removedIn) {
    return "deprecated in v1." + deprecated + ", non-functional in v1." + removedIn + "+";
  }

  private static String nameInMessage(String type) {
    return type.equals(Volume.STORAGEOS_FIELD) ? "storageOS" : type;
  }

  public static void checkPersistentVolume(PersistentVolumeSpecField spec, WarningSink found) {
    DEPRECATED.forEach((type, text) -> {
      if (spec.at(type).present() && !type.equals(Volume.FLOCKER_FIELD) && !type.equals(Volume.QUOBYTE_FIELD)) {
        found.add(spec.at(nameInMessage(type)), text);
      }
    });
    var reclaim = spec.persistentVolumeReclaimPolicy();
    if (reclaim.is("Recycle")) {
      found.add(reclaim, "The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic"
          + " provisioning.");
    }
  }

  public static void checkClaim(VolumeResourceRequirementsField resources, WarningSink found) {
    found.checkWholeBytes(resources.requests().key("storage"));
    found.checkWholeBytes(resources.limits().key("storage"));
  }

  static void check(ListField<VolumeField> volumes, WarningSink found) {
    for (var volume : volumes) {
      for (var type : volume.keys()) {
        Optional.ofNullable(DEPRECATED.get(type))
            .ifPresent(text -> found.add(volume.at(nameInMessage(type)), text));
      }
      checkClaim(volume.ephemeral().volumeClaimTemplate().spec().resources(), found);
    }
    for (var field : volumes) {
      var volume = field.view();
      if (volume.hasConfigMap()) {
        overlaps(volume, describe("ConfigMap", volume.configMap().name()), keys(volume.configMap().items(), ""), found);
      }
      if (volume.hasSecret()) {
        overlaps(volume, describe("Secret", volume.secret().secretName()), keys(volume.secret().items(), ""), found);
      }
      if (volume.hasDownwardAPI()) {
        overlaps(volume, "DownwardAPI", fields(volume.downwardAPI().items(), ""), found);
      }
      checkProjected(volume, found);
    }
  }

  private static void checkProjected(Volume volume, WarningSink found) {
    var files = new ArrayList<VolumeFile>();
    for (var source : volume.projected().sources()) {
      if (source.isEmpty()) {
        found.add(prefix(volume, "Projected") + " has no sources provided");
      }
      if (source.hasConfigMap()) {
        files.addAll(keys(source.configMap().items(), describe("ConfigMap", source.configMap().name())));
      }
      if (source.hasSecret()) {
        files.addAll(keys(source.secret().items(), describe("Secret", source.secret().name())));
      }
      files.addAll(fields(source.downwardAPI().items(), "DownwardAPI"));
      if (source.hasServiceAccountToken()) {
        files.add(VolumeFile.of(source.serviceAccountToken().path(), "ServiceAccountToken"));
      }
    }
    overlaps(volume, "Projected", files, found);
  }

  private static List<VolumeFile> keys(List<KeyToPath> items, String description) {
    return items.stream().map(item -> VolumeFile.of(item.path(), description)).toList();
  }

  private static List<VolumeFile> fields(List<DownwardAPIVolumeFile> items, String description) {
    return items.stream().map(item -> VolumeFile.of(item.path(), description)).toList();
  }

  private static String describe(String kind, String name) {
    return kind + " " + GoQuote.quote(name);
  }

  private static void overlaps(Volume volume, String description, List<VolumeFile> files, WarningSink found) {
    for (int i = 1; i < Math.min(files.size(), WarningSink.COMPARED_MAX); i++) {
      var file = files.get(i);
      files.subList(0, i).stream().filter(file::overlaps).takeWhile(_ -> !found.isFull()).forEach(other ->
          found.add(prefix(volume, description) + ": overlapping paths: " + file.text() + " with " + other.text()));
    }
  }

  private static String prefix(Volume volume, String description) {
    return "volume \"" + volume.name() + "\" (" + description + ")";
  }
}
