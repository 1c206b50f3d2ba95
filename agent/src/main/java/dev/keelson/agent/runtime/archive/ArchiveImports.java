package dev.keelson.agent.runtime.archive;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which archives need an import, and records the results in a JSON file: for each path its {@code stamp}, its
 * {@code images} and, after a failure, an {@code error}. Without the file, everything is imported again. Thread-safe.
 */
final class ArchiveImports {
  private static final Logger LOG = LoggerFactory.getLogger(ArchiveImports.class);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern SUFFIX = Pattern.compile("(?i)\\.(tar|tar\\.gz|tgz|tar\\.zst|tar\\.zstd|tzst)$");

  private final List<List<Path>> groups;
  private final Path resultsFile;
  private final ImageStore store;
  private final Consumer<String> failures;
  private final ReentrantLock scanning = new ReentrantLock();
  private volatile ObjectNode results;
  private boolean scanned;
  private volatile Set<String> images = Set.of();

  /** @param groups lists of directories; the archives of a group are imported after those of the groups before it */
  ArchiveImports(List<List<Path>> groups, Path resultsFile, ImageStore store, Consumer<String> failures) {
    this.groups = List.copyOf(groups);
    this.resultsFile = resultsFile;
    this.store = store;
    this.failures = failures;
    this.results = read(resultsFile);
  }

  private static ObjectNode read(Path file) {
    try {
      return JSON.readTree(file.toFile()) instanceof ObjectNode object ? object : JSON.createObjectNode();
    } catch (IOException _) {
      return JSON.createObjectNode();
    }
  }

  static String stem(Path archive) {
    return SUFFIX.matcher(archive.getFileName().toString()).replaceFirst("");
  }

  /** Returns the images of the archives that the last scan found. */
  Set<String> images() {
    return images;
  }

  /** Returns why the last scan could not import the archive. */
  Optional<String> failure(Path archive) {
    return Optional.ofNullable(results.path(archive.toString()).path("error").textValue());
  }

  void scan() throws InterruptedException {
    scanning.lockInterruptibly();
    try {
      importChanged();
    } finally {
      scanning.unlock();
    }
  }

  private void importChanged() throws InterruptedException {
    var current = JSON.createObjectNode();
    var replaced = new HashSet<String>();
    for (var file : groups.stream().flatMap(group -> files(group).stream()).toList()) {
      try {
        current.set(file.toString(), importIfNeeded(file, stamp(file), replaced));
      } catch (IOException removed) {
        LOG.debug("Skipping {}: {}", file, removed.toString());
      }
    }
    images = current.valueStream().flatMap(result -> result.path("images").valueStream()).map(JsonNode::asText)
        .collect(Collectors.toUnmodifiableSet());
    if (!current.equals(results)) {
      write(current);
    }
    results = current;
    scanned = true;
  }

  /** @param replaced the tags that earlier archives have set in this scan; those of this one are added */
  private JsonNode importIfNeeded(Path file, String stamp, Set<String> replaced) throws InterruptedException {
    var known = results.path(file.toString());
    // A failed import is repeated at each start: the cause may have been a full disk or a missing program.
    if (known.path("stamp").asText().equals(stamp) && (known.has("error") ? scanned
        : known.path("images").valueStream().map(JsonNode::asText)
            .allMatch(image -> !replaced.contains(image) && store.contains(image)))) {
      return known;
    }
    var result = JSON.createObjectNode().put("stamp", stamp);
    try {
      if (!SUFFIX.matcher(file.getFileName().toString()).find()) {
        throw new IOException("only files that end in .tar, .tar.gz or .tar.zst are imported; rename or remove it");
      }
      var names = store.load(file);
      replaced.addAll(names);
      names.forEach(result.putArray("images")::add);
      LOG.info("Imported {} from {}", String.join(", ", names), file);
    } catch (IOException failed) {
      var message = "Failed to import image archive " + file + ": " + failed.getMessage();
      // Pods may depend on what an earlier version of the file provided.
      known.path("images").forEach(result.put("error", message).putArray("images")::add);
      LOG.warn("{}", message);
      failures.accept(message);
    }
    return result;
  }

  /** Includes inode and ctime, because reproducible builds and {@code cp -p} preserve the modification time. */
  private static String stamp(Path file) throws IOException {
    var status = Files.readAttributes(file, "unix:size,ino,ctime");
    return status.get("size") + " " + status.get("ino") + " " + status.get("ctime");
  }

  /** Lists the files by ctime, so that of two archives with the same tag the one that arrived last wins. */
  private static List<Path> files(List<Path> directories) {
    var files = new ArrayList<Path>();
    for (var directory : directories) {
      try (var entries = Files.list(directory)) {
        entries.filter(file -> !file.getFileName().toString().startsWith(".")).filter(Files::isRegularFile).sorted()
            .forEach(files::add);
      } catch (NoSuchFileException _) {
        // A build that is not installed has no share/images.
      } catch (IOException unreadable) {
        LOG.warn("Failed to list the image archives in {}: {}", directory, unreadable.toString());
      }
    }
    return files.stream().map(file -> Map.entry(file, changeTime(file))).sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey).toList();
  }

  private static FileTime changeTime(Path file) {
    try {
      return (FileTime) Files.getAttribute(file, "unix:ctime");
    } catch (IOException removed) {
      return FileTime.fromMillis(0);
    }
  }

  private void write(ObjectNode current) {
    try {
      AtomicFile.at(resultsFile).write(current.toPrettyString());
    } catch (IOException failed) {
      LOG.warn("Failed to write {}; the next start imports the archives again: {}", resultsFile, failed.toString());
    }
  }
}
