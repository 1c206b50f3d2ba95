package dev.keelson.acceptance.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.acceptance.cluster.Ran;
import dev.keelson.images.build.HostPrograms;
import dev.keelson.images.build.RootDirectory;
import dev.keelson.images.oci.Blob;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.ScratchDirectory;
import dev.keelson.images.registry.RegistryStorage;
import dev.keelson.images.sample.SampleImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Builds the sample images, and unpacks each of their layers once. */
final class UnpackedImages {
  /** Drops a container's privileges. It is added below the layers of every image. */
  static final String SETPRIV = "/opt/setpriv";

  /** The settings of an image, and the directories of its layers from top to bottom. */
  record Unpacked(JsonNode settings, List<String> layers) {}

  private final Path directory;
  private final RegistryStorage storage;
  private final String tools;

  UnpackedImages(Path directory) throws IOException {
    this.directory = directory;
    storage = new RegistryStorage(directory.resolve("storage"));
    SampleImages.buildAll(storage.directory());
    try (var scratch = ScratchDirectory.temporary()) {
      tools = unpack(RootDirectory.debian().program(SETPRIV, HostPrograms.program("setpriv").orElseThrow())
          .toLayer(scratch).blob());
    }
  }

  Unpacked get(String text) throws IOException {
    var name = ImageName.of(text);
    var image = storage.image(name.repository(), name.tag())
        .orElseThrow(() -> new AssertionError(text + " is not a sample image"));
    var layers = new ArrayList<>(List.of(tools));
    for (var layer : image.layers()) {
      layers.addFirst(unpack(layer));
    }
    return new Unpacked(new ObjectMapper().readTree(image.config().file().toFile()).path("config"), layers);
  }

  private String unpack(Blob layer) throws IOException {
    var target = directory.resolve(layer.sha256());
    if (!Files.exists(target)) {
      var tar = Ran.of(new ProcessBuilder("tar", "--xattrs", "--xattrs-include=*", "-xzf", layer.file().toString(),
          "-C", Files.createDirectory(target).toString()), Duration.ofMinutes(2), "tar");
      assertEquals(0, tar.exit(), tar::toString);
    }
    return target.toString();
  }
}
