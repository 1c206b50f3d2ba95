package dev.keelson.images.archive;

import static dev.keelson.images.archive.BadArchive.printable;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.images.oci.Blob;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ImageName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the images for some platforms in an OCI layout. */
final class OciLayout {
  /** The deepest nesting of indexes that is accepted. */
  private static final int DEPTH_MAX = 4;

  private final ArchiveEntries entries;
  private final JsonNode index;

  OciLayout(ArchiveEntries entries, Blob index) throws BadArchive {
    this.entries = entries;
    this.index = ArchiveEntries.json(index, ArchiveWriter.INDEX);
  }

  boolean hasNames() {
    return index.path("manifests").valueStream().anyMatch(descriptor -> name(descriptor).isPresent());
  }

  Map<ImageName, Map<String, Image>> images(List<String> architectures) throws IOException {
    var byName = new LinkedHashMap<ImageName, List<JsonNode>>();
    var named = new HashSet<String>();
    var all = new HashSet<String>();
    for (var descriptor : index.path("manifests")) {
      var name = name(descriptor);
      if (name.isPresent()) {
        byName.computeIfAbsent(ImageCheck.parseName(name.get()), _ -> new ArrayList<>()).add(descriptor);
        named.add(descriptor.path("digest").asText());
      }
      if (!isAttestation(descriptor)) {
        all.add(descriptor.path("digest").asText());
      }
    }
    if (!named.containsAll(all)) {
      throw ImageCheck.unnamed();
    }
    var images = new LinkedHashMap<ImageName, Map<String, Image>>();
    for (var entry : byName.entrySet()) {
      images.put(entry.getKey(), variants(entry.getKey(), entry.getValue(), architectures));
    }
    return images;
  }

  private Map<String, Image> variants(ImageName name, List<JsonNode> descriptors, List<String> architectures)
      throws BadArchive {
    var variants = new LinkedHashMap<String, Image>();
    var otherPlatforms = new TreeSet<String>();
    for (var architecture : architectures) {
      try {
        choose(descriptors, "linux/" + architecture, otherPlatforms, 0)
            .ifPresent(image -> variants.put(architecture, image));
      } catch (BadArchive incomplete) {
        // containerd can export the manifests of further platforms without their layers.
        if (variants.isEmpty()) {
          throw incomplete;
        }
      }
    }
    if (variants.isEmpty()) {
      throw otherPlatforms.isEmpty() ? BadArchive.damaged("the manifest of " + name.familiar() + " is missing")
          : ImageCheck.otherPlatform(name, otherPlatforms);
    }
    return variants;
  }

  /** The standard annotation often has only the tag, and containerd also names images by their digests. */
  private static Optional<String> name(JsonNode descriptor) {
    var annotations = descriptor.path("annotations");
    var text = annotations.path(ArchiveWriter.NAME_ANNOTATION)
        .asText(annotations.path(ArchiveWriter.REF_ANNOTATION).asText());
    var name = text.replaceFirst("(^|@)sha256:.*", "");
    var tagged = name.lastIndexOf(':') > name.lastIndexOf('/');
    return tagged || (name.equals(text) && name.contains("/")) ? Optional.of(name) : Optional.empty();
  }

  private static boolean isAttestation(JsonNode descriptor) {
    return descriptor.path("annotations").has("io.containerd.manifest.subject")
        || ImageCheck.platform(descriptor.path("platform")).equals("unknown/unknown");
  }

  /** Finds the image for a platform. Skips missing manifests: an index also lists platforms that were not saved. */
  private Optional<Image> choose(Iterable<JsonNode> descriptors, String wanted, Set<String> otherPlatforms, int depth)
      throws BadArchive {
    for (var descriptor : descriptors) {
      if (isAttestation(descriptor) || entries.find(path(descriptor)).isEmpty()) {
        continue;
      }
      var platform = ImageCheck.platform(descriptor.path("platform"));
      if (descriptor.has("platform") && !platform.equals(wanted)) {
        otherPlatforms.add(platform);
        continue;
      }
      var manifest = blob(descriptor);
      var document = ArchiveEntries.json(manifest, "a manifest");
      if (document.has("manifests") && depth == DEPTH_MAX) {
        throw BadArchive.notAnImage("its indexes are nested too deeply");
      }
      var image = document.has("manifests")
          ? choose(document.path("manifests"), wanted, otherPlatforms, depth + 1)
          : image(manifest, document, wanted, otherPlatforms);
      if (image.isPresent()) {
        return image;
      }
    }
    return Optional.empty();
  }

  private Optional<Image> image(Blob manifest, JsonNode document, String wanted, Set<String> otherPlatforms)
      throws BadArchive {
    var config = blob(document.path("config"));
    var platform = ImageCheck.platform(ImageCheck.parseConfig(config));
    if (!platform.equals(wanted)) {
      otherPlatforms.add(platform);
      return Optional.empty();
    }
    var layers = new ArrayList<Blob>();
    for (var layer : document.path("layers")) {
      layers.add(blob(layer));
    }
    return Optional.of(new Image(manifest.withMediaType(document.path("mediaType").asText(Blob.MANIFEST)), config,
        layers));
  }

  private Blob blob(JsonNode descriptor) throws BadArchive {
    var blob = entries.get(path(descriptor));
    var digest = descriptor.path("digest").asText();
    if (!blob.digest().equals(digest) || blob.size() != descriptor.path("size").asLong()) {
      throw BadArchive.damaged(digest + " has the wrong checksum or size");
    }
    return blob.withMediaType(descriptor.path("mediaType").asText());
  }

  private static String path(JsonNode descriptor) throws BadArchive {
    var digest = descriptor.path("digest").asText();
    if (!digest.matches("sha256:[0-9a-f]{64}")) {
      throw BadArchive.notAnImage("\"" + printable(digest) + "\" is not a SHA-256 digest");
    }
    return ArchiveWriter.BLOBS + digest.substring("sha256:".length());
  }
}
