package dev.keelson.acceptance.agents;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The storage system behind the tests' CSI drivers: a directory that the test and all nodes share. It has all state, so
 * a driver can be killed at any time.
 */
record StorageArray(Path root) {
  /** What a driver does instead of a normal call. */
  enum Fault {
    /** Waits until the fault is removed. */
    HANG,
    /** Does the work and exits without a response, once. */
    CRASH,
    /** Does nothing, and returns an error. */
    ERROR,
    /** Does nothing, and reports success. */
    LIE
  }

  record Volume(String id, Path directory) {
    /** The content of a volume with a file system. */
    Path files() {
      return directory.resolve("files");
    }

    /** The content of a block volume. */
    Path disk() {
      return directory.resolve("disk");
    }

    /** Has the size in bytes, as far as the node has expanded the volume. */
    Path size() {
      return directory.resolve("size");
    }

    /** Has the ID of the node to which the volume is attached. */
    Path attachment() {
      return directory.resolve("attached");
    }

    /** Exists from stage to unstage. For a block volume, it has the loop device. */
    Path staged(String nodeId) {
      return directory.resolve("staged-" + nodeId);
    }

    /** Exists from publish to unpublish. */
    Path published(String nodeId, String target) {
      return directory.resolve("published-" + nodeId + fileName(target));
    }

    List<Path> publications(String nodeId) throws IOException {
      try (var files = Files.list(directory)) {
        return files.filter(file -> file.toString().startsWith(published(nodeId, "/").toString())).toList();
      }
    }

    /** Has the name of a {@link Fault}. */
    Path fault(String method) {
      return directory.resolve(method + ".fault");
    }

    /** What the attacher returns, and the node must pass on. */
    String devicePath(String nodeId) {
      return nodeId + ":" + fileName(id);
    }
  }

  /** Every volume exists from its first use. */
  Volume volume(String id) throws IOException {
    var volume = new Volume(id, root.resolve("volumes").resolve(fileName(id)));
    Files.createDirectories(volume.files());
    return volume;
  }

  void recordCall(String line) throws IOException {
    Files.writeString(root.resolve("calls"), line + "\n", CREATE, APPEND);
  }

  /** The cluster did something that the specification forbids, or that a real driver would not survive. */
  void recordViolation(String line) throws IOException {
    Files.writeString(root.resolve("violations"), line + "\n", CREATE, APPEND);
  }

  String violations() throws IOException {
    return read(root.resolve("violations")).orElse("");
  }

  static Optional<String> read(Path file) throws IOException {
    try {
      return Optional.of(Files.readString(file).strip());
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  private static String fileName(String text) {
    return text.replaceAll("[^\\w-]", "_");
  }
}
