package dev.keelson.images.archive;

import static dev.keelson.images.archive.BadArchive.printable;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.Product;
import dev.keelson.base.Sha256;
import dev.keelson.images.oci.Blob;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ImageName;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.security.DigestOutputStream;
import java.util.Collection;

/** The checks that both archive formats share. */
final class ImageCheck {
  static final String PLATFORM = "linux/" + Product.architecture();

  private ImageCheck() {}

  /** Returns the platform of an image configuration, or of a descriptor's platform field. */
  static String platform(JsonNode node) {
    return node.path("os").asText() + "/" + node.path("architecture").asText();
  }

  static BadArchive otherPlatform(ImageName name, Collection<String> platforms) {
    return new BadArchive("has " + name.familiar() + " for " + printable(String.join(", ", platforms))
        + ", but this machine is " + PLATFORM + ": build or pull the image with --platform=" + PLATFORM);
  }

  static BadArchive unnamed() {
    return new BadArchive("has an image without a name and tag: save it by name instead of by ID or digest, as in "
        + "\"docker save -o FILE NAME:TAG\"");
  }

  static ImageName parseName(String text) throws BadArchive {
    return ImageName.parse(text).orElseThrow(() -> new BadArchive("has the invalid image name \"" + printable(text)
        + "\": tag the image with a name such as example.com/app:1.0, and save it again"));
  }

  static JsonNode parseConfig(Blob config) throws BadArchive {
    var document = ArchiveEntries.json(config, "the configuration of an image");
    if (!document.path("rootfs").isObject()) {
      throw BadArchive.notAnImage("it has an artifact without a root file system");
    }
    return document;
  }

  /** Verifies the layers against the configuration. A mismatch would make every node fail to unpack the image. */
  static void verifyLayers(ImageName name, Image image) throws IOException {
    var diffIds = parseConfig(image.config()).path("rootfs").path("diff_ids");
    if (diffIds.size() != image.layers().size()) {
      throw BadArchive.damaged(name.familiar() + " has " + image.layers().size() + " of " + diffIds.size() + " layers");
    }
    for (var i = 0; i < diffIds.size(); i++) {
      if (!matchesDiffId(image.layers().get(i), diffIds.path(i).asText())) {
        throw BadArchive.damaged("layer " + (i + 1) + " of " + name.familiar() + " has the wrong checksum");
      }
    }
  }

  private static boolean matchesDiffId(Blob layer, String diffId) throws IOException {
    if (layer.digest().equals(diffId)) {
      return true;
    }
    var hash = Sha256.newDigest();
    try (var file = Files.newInputStream(layer.file()); var content = Decompression.open(file)) {
      content.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), hash));
    } catch (BadArchive bad) {
      throw bad;
    } catch (IOException corrupt) {
      return false;
    }
    return diffId.equals("sha256:" + Sha256.hex(hash));
  }

  /** Sets the media type from the content, because {@code docker save} does not record a layer's compression. */
  static Blob withMediaType(Blob layer) throws IOException {
    try (var in = new BufferedInputStream(Files.newInputStream(layer.file()))) {
      return layer.withMediaType(switch (Decompression.format(in)) {
        case NONE -> Blob.LAYER;
        case GZIP -> Blob.GZIP_LAYER;
        case ZSTD -> Blob.LAYER + "+zstd";
        case BZIP2, XZ -> throw BadArchive.notAnImage("containerd cannot unpack layers in bzip2 or xz");
      });
    }
  }
}
