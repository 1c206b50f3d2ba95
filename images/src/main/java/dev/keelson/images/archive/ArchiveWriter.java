package dev.keelson.images.archive;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.images.oci.Blob;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.Json;
import dev.keelson.images.oci.Tar;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes images as an OCI layout in a tar file. It also has the {@code manifest.json} of {@code docker save}, so that
 * containerd, Docker and Podman all load it. The same images give the same bytes.
 */
public final class ArchiveWriter {
  static final String INDEX = "index.json";
  static final String DOCKER_MANIFEST = "manifest.json";
  static final String BLOBS = "blobs/sha256/";
  static final String NAME_ANNOTATION = "io.containerd.image.name";
  static final String REF_ANNOTATION = "org.opencontainers.image.ref.name";

  private static final int FILE_MODE = 0644;

  private ArchiveWriter() {}

  public static void write(Map<ImageName, Image> images, Path file) throws IOException {
    Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
    AtomicFile.at(file).withHiddenTempName().write(out -> write(images, out));
  }

  /** Closes the stream. */
  public static void write(Map<ImageName, Image> images, OutputStream out) throws IOException {
    var sorted = new TreeMap<ImageName, Image>(Comparator.comparing(ImageName::toString));
    sorted.putAll(images);
    var blobs = new TreeMap<String, Path>();
    images.values().forEach(image -> image.blobs().forEach(blob -> blobs.put(path(blob), blob.file())));
    try (var tar = new Tar(out)) {
      tar.file("oci-layout", FILE_MODE, Json.bytes(Json.object().put("imageLayoutVersion", "1.0.0")));
      tar.file(INDEX, FILE_MODE, Json.bytes(index(sorted)));
      tar.file(DOCKER_MANIFEST, FILE_MODE, Json.bytes(dockerManifest(sorted)));
      tar.directory("blobs", 0755);
      tar.directory("blobs/sha256", 0755);
      for (var blob : blobs.entrySet()) {
        tar.file(blob.getKey(), FILE_MODE, blob.getValue());
      }
    }
  }

  private static JsonNode index(Map<ImageName, Image> images) {
    var index = Json.object().put("schemaVersion", 2).put("mediaType", Blob.INDEX);
    var manifests = index.putArray("manifests");
    images.forEach((name, image) -> {
      var descriptor = image.manifest().descriptor();
      descriptor.putObject("annotations").put(NAME_ANNOTATION, name.toString()).put(REF_ANNOTATION, name.tag());
      manifests.add(descriptor);
    });
    return index;
  }

  private static JsonNode dockerManifest(Map<ImageName, Image> images) {
    var byManifest = Json.object();
    images.forEach((name, image) -> {
      var entry = byManifest.withObjectProperty(image.manifest().sha256()).put("Config", path(image.config()));
      entry.withArrayProperty("RepoTags").add(name.familiar());
      var layers = entry.putArray("Layers");
      image.layers().forEach(layer -> layers.add(path(layer)));
    });
    return Json.array().addAll(byManifest.valueStream().toList());
  }

  private static String path(Blob blob) {
    return BLOBS + blob.sha256();
  }
}
