package dev.keelson.agent.runtime.image;

import dev.keelson.agent.pod.ImageName;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.AuthConfig;
import dev.keelson.agent.runtime.cri.proto.Image;
import dev.keelson.base.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * Remembers which credentials have pulled an image, so that a pod without them cannot use it just because it is on the
 * node. An image without a record is open to all pods: it was imported, or pulled without a pod's credentials.
 *
 * <p>A record is a file of lines {@code REPOSITORY DIGEST}. The id of an image is not known before its pull, so a
 * marker restricts the repository's new images until the record is written, even if the agent is killed in between.
 * Thread-safe; readers take no lock, and look at the markers first, because those are removed last.
 */
final class PullRecords {
  /** Replaces the digest in a record if the registry has served the image without a pod's credentials. */
  private static final String ANYONE = "*";
  private static final int LINES_MAX = 100;

  private final Path records;
  private final Path markers;
  private final ReentrantLock lock = new ReentrantLock();

  interface Listing {
    List<Image> images() throws CriFailure;
  }

  interface Lookup {
    Optional<Image> find(String name) throws CriFailure;
  }

  /**
   * A pull with credentials that has begun.
   *
   * @param open the ids of the images that all pods could use before it
   */
  record Marker(Path file, ImageName name, List<String> open) {}

  PullRecords(Path directory) {
    this.records = directory.resolve("pulled");
    this.markers = directory.resolve("pulling");
  }

  boolean isUnrestricted(Image image) throws IOException {
    var repositories = Stream.concat(image.getRepoTagsList().stream(), image.getRepoDigestsList().stream())
        .map(name -> ImageName.of(name).repository()).toList();
    return markers().stream().noneMatch(marker -> repositories.contains(marker.name().repository())
        && !marker.open().contains(image.getId())) && !Files.exists(record(image));
  }

  /** Whether the image was pulled from this repository with one of the credentials, or without any. */
  boolean allows(Image image, ImageName name, List<AuthConfig> credentials) throws IOException {
    var lines = lines(record(image));
    return lines.contains(line(image, name, Optional.empty()))
        || credentials.stream().anyMatch(each -> lines.contains(line(image, name, Optional.of(each))));
  }

  /** Writes the marker for a pull with credentials. Also deletes the records of images that are gone. */
  Marker begin(ImageName name, Listing listing) throws IOException, CriFailure {
    lock.lock();
    try {
      var images = listing.images();
      var kept = images.stream().map(this::record).toList();
      for (var file : files(records)) {
        if (!kept.contains(file)) {
          Files.delete(file);
        }
      }
      var open = new ArrayList<String>();
      for (var image : images) {
        if (isUnrestricted(image)) {
          open.add(image.getId());
        }
      }
      var file = Files.createTempFile(Files.createDirectories(markers), "", "");
      write(file, Stream.concat(Stream.of(name.toString()), open.stream()).toList());
      return new Marker(file, name, open);
    } finally {
      lock.unlock();
    }
  }

  /** Records a failed pull. If only its response was lost, the image is present, and must not be open. */
  void fail(Marker marker, Optional<Image> present) throws IOException {
    if (present.isPresent() && !marker.open().contains(present.get().getId())) {
      add(present.get(), marker.name().repository());
    }
    Files.deleteIfExists(marker.file());
  }

  /** Records the pulls that an earlier agent left unfinished as failed. Must precede the first pull. */
  void recover(Lookup lookup) throws IOException, CriFailure {
    for (var marker : markers()) {
      fail(marker, lookup.find(marker.name().toString()));
    }
  }

  /** Records a successful pull with these credentials. */
  void finish(Marker marker, Image image, AuthConfig credentials) throws IOException {
    if (!marker.open().contains(image.getId())) {
      add(image, line(image, marker.name(), Optional.of(credentials)));
    }
    for (var other : markers()) { // also those of pulls that were interrupted
      if (other.name().equals(marker.name())) {
        Files.deleteIfExists(other.file());
      }
    }
  }

  /** Records a successful pull without credentials. */
  void recordAnonymousPull(Image image, ImageName name) throws IOException {
    if (!isUnrestricted(image)) {
      add(image, line(image, name, Optional.empty()));
    }
  }

  private void add(Image image, String line) throws IOException {
    lock.lock();
    try {
      var lines = new ArrayList<>(lines(record(image)));
      if (!lines.contains(line)) {
        lines.add(line);
        Files.createDirectories(records, PosixFilePermissions.asFileAttribute(
            PosixFilePermissions.fromString("rwx------")));
        write(record(image), lines.subList(Math.max(0, lines.size() - LINES_MAX), lines.size()));
      }
    } finally {
      lock.unlock();
    }
  }

  private static String line(Image image, ImageName name, Optional<AuthConfig> credentials) {
    return name.repository() + " " + credentials
        .map(login -> Sha256.hex(image.getId() + "\0" + login.getUsername() + "\0" + login.getPassword()))
        .orElse(ANYONE);
  }

  private Path record(Image image) {
    return records.resolve(Sha256.hex(image.getId()));
  }

  private List<Marker> markers() throws IOException {
    var found = new ArrayList<Marker>();
    for (var file : files(markers)) {
      var lines = lines(file);
      if (!lines.isEmpty()) {
        found.add(new Marker(file, ImageName.of(lines.getFirst()), lines.subList(1, lines.size())));
      }
    }
    return found;
  }

  private static List<Path> files(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      return files.toList();
    } catch (NoSuchFileException _) {
      return List.of();
    }
  }

  private static List<String> lines(Path file) throws IOException {
    try {
      return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException _) {
      return List.of();
    }
  }

  /** A file that is cut short allows less, never more, so it needs no atomic replacement. */
  private static void write(Path file, List<String> lines) throws IOException {
    Files.write(file, lines, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.SYNC);
  }
}
