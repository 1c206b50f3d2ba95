package dev.keelson.images.oci;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** An image for one platform. */
public record Image(Blob manifest, Blob config, List<Blob> layers) {
  public Image {
    layers = List.copyOf(layers);
  }

  /** Writes the manifest for a configuration and its layers. */
  public static Image of(Blob config, List<Blob> layers, ScratchDirectory scratch) throws IOException {
    var manifest = Json.object().put("schemaVersion", 2).put("mediaType", Blob.MANIFEST);
    manifest.set("config", config.descriptor());
    manifest.putArray("layers").addAll(layers.stream().map(Blob::descriptor).toList());
    return new Image(scratch.write(Blob.MANIFEST, Json.bytes(manifest)), config, layers);
  }

  public List<Blob> blobs() {
    return Stream.concat(layers.stream(), Stream.of(config, manifest)).toList();
  }
}
