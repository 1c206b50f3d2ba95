package dev.keelson.setup.addons;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.Sha256;
import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.client.apply.ObjectId;
import dev.keelson.orchestrator.codec.ManifestText;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.LocalObjectReference;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the manifest of an add-on from the product's resources. */
final class AddonManifest {
  /** A field of a ConfigMap: the paths of resources that become its entries, under their file names. */
  private static final String DATA_FILES = "dataFiles";
  /** An annotation of pod templates, which replaces the pods when those entries change. */
  private static final String CHECKSUM = "keelson.dev/config-checksum";

  private AddonManifest() {}

  /** Returns the objects in the order in which they are applied. */
  static List<ObjectNode> read(String resource) {
    try {
      var objects = ManifestText.objects(text(resource));
      var filled = new HashMap<String, String>();
      for (var object : objects) {
        if (object.has(DATA_FILES)) {
          var configMap = ConfigMap.of(object);
          fill(configMap);
          filled.put(configMap.name(), configMap.data().json().toString());
        }
      }
      objects.forEach(object -> addChecksum(object, filled));
      return objects.stream().sorted(Comparator.comparingInt(object -> ObjectId.of(object).stage())).toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static void fill(ConfigMap configMap) throws IOException {
    for (var path : configMap.tree().remove(DATA_FILES)) {
      configMap.editData().put(path.asText().replaceFirst(".*/", ""), text(path.asText()).text());
    }
  }

  private static void addChecksum(ObjectNode object, Map<String, String> configMaps) {
    var template = Deployment.of(object).spec().template(); // DaemonSets and StatefulSets have it in the same place
    // The search also finds the sources of projected volumes.
    var mounted = String.join("", template.spec().volumes().json().findValues(Volume.CONFIG_MAP_FIELD).stream()
        .map(source -> configMaps.getOrDefault(LocalObjectReference.of(source).name(), "")).toList());
    if (!mounted.isEmpty()) {
      template.editMetadata().editAnnotations().put(CHECKSUM, Sha256.hex(mounted));
    }
  }

  private static TextFile text(String resource) throws IOException {
    try (var in = requireNonNull(AddonManifest.class.getResourceAsStream(resource), resource)) {
      return TextFile.decode(resource, in.readAllBytes());
    }
  }
}
