package dev.keelson.orchestrator.warning;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.rules.check.FieldValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Warnings about removed volume types, and about files of a volume that overwrite each other. */
public final class VolumeWarnings {
  private static final Map<String, String> DEPRECATED = Map.of(
      "gitRepo", "deprecated in v1.11, and disabled by default in v1.33+",
      "photonPersistentDisk", removed(11, 16),
      "scaleIO", removed(16, 22),
      "flocker", removed(22, 25),
      "storageos", removed(22, 25),
      "quobyte", removed(22, 25),
      "glusterfs", removed(25, 26),
      "cephfs", removed(28, 31),
      "rbd", removed(28, 31));
  private static final List<String> WITH_FILES = List.of("configMap", "secret", "downwardAPI");

  /** @param source what the file is projected from; empty in other volumes */
  private record VolumeFile(String path, String source) {
    static VolumeFile of(FieldValue item, String source) {
      var path = item.at("path").text();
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

  private static String removed(int deprecated, int gone) {
    return "deprecated in v1." + deprecated + ", non-functional in v1." + gone + "+";
  }

  private static String spelled(String type) {
    return type.equals("storageos") ? "storageOS" : type;
  }

  public static void ofPersistentVolume(FieldValue spec, Findings found) {
    DEPRECATED.forEach((type, text) -> {
      if (spec.at(type).present() && !type.equals("flocker") && !type.equals("quobyte")) {
        found.add(spec.at(spelled(type)), text);
      }
    });
  }

  static void find(FieldValue volumes, Findings found) {
    for (var volume : volumes.items()) {
      for (var type : volume.keys()) {
        Optional.ofNullable(DEPRECATED.get(type))
            .ifPresent(text -> found.add(volume.at(spelled(type)), text));
      }
      var claimed = volume.at("ephemeral", "volumeClaimTemplate").at("spec", "resources");
      found.fractionalBytes(claimed.at("requests").key("storage"));
      found.fractionalBytes(claimed.at("limits").key("storage"));
    }
    for (var volume : volumes.items()) {
      for (var type : WITH_FILES) {
        if (volume.at(type).present()) {
          overlaps(volume, describe(type, volume.at(type)), files(volume.at(type), ""), found);
        }
      }
      projected(volume, found);
    }
  }

  private static void projected(FieldValue volume, Findings found) {
    var files = new ArrayList<VolumeFile>();
    for (var source : volume.at("projected", "sources").items()) {
      if (source.blank()) {
        found.add(prefix(volume, "Projected") + " has no sources provided");
      }
      WITH_FILES.stream().filter(type -> source.at(type).present())
          .forEach(type -> files.addAll(files(source.at(type), describe(type, source.at(type)))));
      if (source.at("serviceAccountToken").present()) {
        files.add(VolumeFile.of(source.at("serviceAccountToken"), "ServiceAccountToken"));
      }
    }
    overlaps(volume, "Projected", files, found);
  }

  private static List<VolumeFile> files(FieldValue source, String description) {
    return source.at("items").items().stream().map(item -> VolumeFile.of(item, description)).toList();
  }

  private static String describe(String type, FieldValue source) {
    var name = source.at(source.at("secretName").present() ? "secretName" : "name").text();
    return switch (type) {
      case "configMap" -> "ConfigMap " + GoQuote.quote(name);
      case "secret" -> "Secret " + GoQuote.quote(name);
      default -> "DownwardAPI";
    };
  }

  private static void overlaps(FieldValue volume, String description, List<VolumeFile> files, Findings found) {
    for (int i = 1; i < Math.min(files.size(), Findings.COMPARED_MAX); i++) {
      var file = files.get(i);
      files.subList(0, i).stream().filter(file::overlaps).takeWhile(_ -> !found.isFull()).forEach(other ->
          found.add(prefix(volume, description) + ": overlapping paths: " + file.text() + " with " + other.text()));
    }
  }

  private static String prefix(FieldValue volume, String description) {
    return "volume \"" + volume.at("name").text() + "\" (" + description + ")";
  }
}
