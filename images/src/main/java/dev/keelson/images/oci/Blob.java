package dev.keelson.images.oci;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;

/**
 * A manifest, a configuration or a layer.
 *
 * @param sha256 the hash of the content, in hexadecimal
 * @param file the file that holds the content
 */
public record Blob(String mediaType, String sha256, long size, Path file) {
  public static final String INDEX = "application/vnd.oci.image.index.v1+json";
  public static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
  public static final String CONFIG = "application/vnd.oci.image.config.v1+json";
  public static final String LAYER = "application/vnd.oci.image.layer.v1.tar";
  public static final String GZIP_LAYER = LAYER + "+gzip";

  public String digest() {
    return "sha256:" + sha256;
  }

  public Blob withMediaType(String otherMediaType) {
    return new Blob(otherMediaType, sha256, size, file);
  }

  public ObjectNode descriptor() {
    return Json.object().put("mediaType", mediaType).put("digest", digest()).put("size", size);
  }
}
