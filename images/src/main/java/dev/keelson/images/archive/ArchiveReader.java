package dev.keelson.images.archive;

import dev.keelson.base.Product;
import dev.keelson.base.UserError;
import dev.keelson.images.oci.Blob;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the images of an OCI archive or of {@code docker save} in one pass, and verifies all their checksums. */
public final class ArchiveReader {
  private ArchiveReader() {}

  /**
   * Returns at least one image. A multi-platform image yields its variant for this machine.
   *
   * @param source the archive's name in error messages
   * @param scratch receives the blobs
   * @throws UserError if any image of the archive is unusable
   * @throws IOException if the blobs cannot be written
   */
  public static Map<ImageName, Image> read(String source, InputStream in, ScratchDirectory scratch) throws IOException {
    var images = new LinkedHashMap<ImageName, Image>();
    read(source, in, scratch, List.of(Product.architecture()))
        .forEach((name, variants) -> images.put(name, variants.values().iterator().next()));
    return images;
  }

  /** Returns each image's variants for the given architectures, at least one. This machine's must be listed first. */
  public static Map<ImageName, Map<String, Image>> read(
      String source, InputStream in, ScratchDirectory scratch, List<String> architectures) throws IOException {
    try {
      var images = images(ArchiveEntries.unpack(in, scratch), scratch, architectures);
      if (images.isEmpty()) {
        throw BadArchive.notAnImage("it lists no image");
      }
      var checked = new HashSet<Image>();
      for (var image : images.entrySet()) {
        for (var variant : image.getValue().values()) {
          if (checked.add(variant)) {
            ImageCheck.verifyLayers(image.getKey(), variant);
          }
        }
      }
      return images;
    } catch (BadArchive bad) {
      throw new UserError(source + " " + bad.getMessage(), bad);
    }
  }

  /** Prefers the OCI layout if an archive has both formats, because it preserves the image's digest. */
  private static Map<ImageName, Map<String, Image>> images(ArchiveEntries entries, ScratchDirectory scratch,
      List<String> architectures) throws IOException {
    var index = entries.find(ArchiveWriter.INDEX);
    var docker = entries.find(ArchiveWriter.DOCKER_MANIFEST);
    if (index.isPresent()) {
      var layout = new OciLayout(entries, index.get());
      if (layout.hasNames() || docker.isEmpty()) {
        return layout.images(architectures);
      }
    }
    if (docker.isEmpty()) {
      throw new BadArchive("is truncated or not an image archive (it has neither manifest.json nor index.json): "
          + "create one with \"docker save -o FILE NAME\"");
    }
    return dockerImages(entries, docker.get(), scratch, architectures);
  }

  private static Map<ImageName, Map<String, Image>> dockerImages(
      ArchiveEntries entries, Blob list, ScratchDirectory scratch, List<String> architectures) throws IOException {
    var images = new LinkedHashMap<ImageName, Map<String, Image>>();
    for (var entry : ArchiveEntries.json(list, ArchiveWriter.DOCKER_MANIFEST)) {
      if (!entry.path("Config").isTextual()) {
        throw BadArchive.notAnImage("its manifest.json does not describe images");
      }
      var config = entries.get(entry.path("Config").asText()).withMediaType(Blob.CONFIG);
      var claimed = entry.path("Config").asText().replaceAll(".*[/:]|\\.json$", "");
      if (claimed.matches("[0-9a-f]{64}") && !claimed.equals(config.sha256())) {
        throw BadArchive.damaged("the configuration " + claimed + " has the wrong checksum");
      }
      var layers = new ArrayList<Blob>();
      for (var layer : entry.path("Layers")) {
        layers.add(ImageCheck.withMediaType(entries.get(layer.asText())));
      }
      if (entry.path("RepoTags").isEmpty()) {
        throw ImageCheck.unnamed();
      }
      var platform = ImageCheck.platform(ImageCheck.parseConfig(config));
      var image = Image.of(config, layers, scratch);
      for (var tag : entry.path("RepoTags")) {
        var name = ImageCheck.parseName(tag.asText());
        var architecture = architectures.stream().filter(each -> platform.equals("linux/" + each)).findFirst()
            .orElseThrow(() -> ImageCheck.otherPlatform(name, List.of(platform)));
        images.computeIfAbsent(name, _ -> new LinkedHashMap<>()).put(architecture, image);
      }
    }
    return images;
  }
}
