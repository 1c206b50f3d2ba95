package dev.keelson.images.registry;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.images.oci.Blob;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.Json;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores images in the directory layout of docker-registry's filesystem driver. Readers need no lock: a tag is written
 * last, so it always refers to a complete image. Callers pass only valid repositories and tags.
 */
public record RegistryStorage(Path directory) {
  private static final Pattern DIGEST = Pattern.compile("sha256:([0-9a-f]{64})");
  private static final Pattern TAG_LINK = Pattern.compile("(.+)/_manifests/tags/([^/]+)/current/link");

  /** Work that changes the storage. Blobs of the scratch directory enter the storage without being copied. */
  public interface Change {
    void apply(ScratchDirectory scratch) throws IOException;
  }

  /** Applies a change under a file lock that excludes other processes. */
  public void change(Change change) throws IOException {
    try (var lock = FileChannel.open(Files.createDirectories(directory).resolve("lock"), CREATE, WRITE)) {
      lock.lock();
      try (var scratch = ScratchDirectory.at(directory.resolve("scratch"))) {
        change.apply(scratch);
      }
    }
  }

  public void put(String repository, String tag, Image image) throws IOException {
    var linkDir = repositories().resolve(repository);
    for (var blob : image.blobs()) {
      var file = blobFile(blob.sha256());
      if (!Files.exists(file)) {
        addBlob(file, blob.file());
      }
      var kind = blob.equals(image.manifest()) ? "_manifests/revisions" : "_layers";
      writeLink(linkDir.resolve(kind + "/sha256/" + blob.sha256()), blob);
    }
    writeLink(linkDir.resolve("_manifests/tags/" + tag + "/index/sha256/" + image.manifest().sha256()),
        image.manifest());
    writeLink(linkDir.resolve("_manifests/tags/" + tag + "/current"), image.manifest());
  }

  /** Adds a blob as a hard link if possible, otherwise as a copy. */
  private static void addBlob(Path file, Path source) throws IOException {
    var part = Files.createDirectories(file.resolveSibling("")).resolve("." + file.getFileName() + ".part");
    Files.deleteIfExists(part);
    try {
      try {
        Files.createLink(part, source);
      } catch (IOException otherFileSystem) {
        Files.copy(source, part);
      }
      AtomicFile.commit(part, file);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private static void writeLink(Path linkDir, Blob blob) throws IOException {
    var file = linkDir.resolve("link");
    if (!Files.exists(file) || !Files.readString(file).equals(blob.digest())) {
      Files.createDirectories(linkDir);
      AtomicFile.at(file).withHiddenTempName().write(blob.digest());
    }
  }

  /** Every image, as REPOSITORY:TAG. */
  public List<String> names() throws IOException {
    return links().stream().map(link -> TAG_LINK.matcher(repositories().relativize(link).toString()))
        .filter(Matcher::matches).map(match -> match.group(1) + ":" + match.group(2)).toList();
  }

  /** The manifest of a tag. It is an index if an image for several platforms was pushed. */
  public Optional<Blob> manifest(String repository, String tag) throws IOException {
    var link = repositories().resolve(repository + "/_manifests/tags/" + tag + "/current/link");
    return Files.exists(link) ? manifest(Files.readString(link)) : Optional.empty();
  }

  public Optional<Blob> manifest(String digest) throws IOException {
    var blob = blob(digest);
    if (blob.isEmpty()) {
      return blob;
    }
    try {
      var document = Json.read(blob.get().file());
      var defaultType = document.has("manifests") ? Blob.INDEX : Blob.MANIFEST;
      return Optional.of(blob.get().withMediaType(document.path("mediaType").asText(defaultType)));
    } catch (IOException notAManifest) {
      return Optional.empty();
    }
  }

  /** Returns the image of a tag; empty if the tag is missing or refers to a multi-platform index. */
  public Optional<Image> image(String repository, String tag) throws IOException {
    var manifest = manifest(repository, tag);
    var document = manifest.isPresent() ? Json.read(manifest.get().file()) : Json.object();
    if (manifest.isEmpty() || !document.has("config")) {
      return Optional.empty();
    }
    var layers = new ArrayList<Blob>();
    for (var layer : document.path("layers")) {
      layers.add(blobOf(layer));
    }
    return Optional.of(new Image(manifest.get(), blobOf(document.path("config")), layers));
  }

  private Blob blobOf(JsonNode descriptor) throws IOException {
    var digest = descriptor.path("digest").asText();
    return blob(digest).orElseThrow(() -> new IOException(directory + " lacks the blob " + digest
        + ": load or push its image again")).withMediaType(descriptor.path("mediaType").asText());
  }

  public Optional<Blob> blob(String digest) throws IOException {
    var match = DIGEST.matcher(digest);
    if (!match.matches() || !Files.exists(blobFile(match.group(1)))) {
      return Optional.empty();
    }
    var file = blobFile(match.group(1));
    return Optional.of(new Blob("application/octet-stream", match.group(1), Files.size(file), file));
  }

  /** Removes a tag, and the blobs that only it has used. */
  public void remove(String repository, String tag) throws IOException {
    var manifest = manifest(repository, tag);
    var linkDir = repositories().resolve(repository + "/_manifests/tags/" + tag);
    if (Files.isDirectory(linkDir)) {
      try (var files = Files.walk(linkDir)) {
        for (var file : files.toList().reversed()) {
          Files.delete(file);
        }
      }
    }
    prune(manifest.stream().toList());
  }

  /** Deletes those blobs of replaced images that no tagged image uses. */
  public void prune(Collection<Blob> replacedManifests) throws IOException {
    var unused = new HashSet<String>();
    for (var manifest : replacedManifests) {
      collectDigests(manifest.digest(), unused);
    }
    if (unused.isEmpty()) {
      return;
    }
    var links = links();
    var used = new HashSet<String>();
    for (var link : links) {
      if (link.endsWith("current/link")) {
        collectDigests(Files.readString(link), used);
      }
    }
    unused.removeAll(used);
    for (var link : links) {
      if (unused.contains(Files.readString(link))) {
        deleteWithDirectory(link);
      }
    }
    for (var digest : unused) {
      var blob = blob(digest);
      if (blob.isPresent()) {
        deleteWithDirectory(blob.get().file());
      }
    }
  }

  private void collectDigests(String manifestDigest, Set<String> digests) throws IOException {
    var manifest = blob(manifestDigest);
    if (manifest.isEmpty() || !digests.add(manifestDigest)) {
      return;
    }
    var document = Json.read(manifest.get().file());
    digests.add(document.path("config").path("digest").asText());
    document.path("layers").forEach(layer -> digests.add(layer.path("digest").asText()));
    for (var child : document.path("manifests")) {
      collectDigests(child.path("digest").asText(), digests);
    }
  }

  private static void deleteWithDirectory(Path file) throws IOException {
    Files.delete(file);
    try (var others = Files.newDirectoryStream(file.getParent())) {
      if (!others.iterator().hasNext()) {
        Files.delete(file.getParent());
      }
    }
  }

  private List<Path> links() throws IOException {
    if (!Files.isDirectory(repositories())) {
      return List.of();
    }
    try (var files = Files.find(repositories(), Integer.MAX_VALUE,
        (file, attributes) -> attributes.isRegularFile() && file.endsWith("link"))) {
      return files.toList();
    }
  }

  private Path repositories() {
    return directory.resolve("docker/registry/v2/repositories");
  }

  private Path blobFile(String sha256) {
    return directory.resolve("docker/registry/v2/blobs/sha256/" + sha256.substring(0, 2) + "/" + sha256 + "/data");
  }
}
