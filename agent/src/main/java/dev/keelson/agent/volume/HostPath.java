package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.volume.files.Permissions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code hostPath}: a file or directory of the node, which remains when the pod is deleted. */
final class HostPath implements VolumeKind {
  static final String DIRECTORY = "Directory";
  static final String DIRECTORY_OR_CREATE = "DirectoryOrCreate";

  static final String BLOCK = "BlockDevice";

  private static final int FILE_MODE = 0644;

  // Of st_mode (inode(7)).
  private static final int TYPE = 0170000;
  private static final int SOCKET = 0140000;
  private static final int BLOCK_DEVICE = 0060000;
  private static final int CHARACTER_DEVICE = 0020000;

  @Override
  public void prepare(PodDirectory directory, ObjectNode pod, JsonNode volume) throws ConfigFailure, IOException {
    check(place(directory, volume), volume.path("hostPath").path("type").asText(""));
  }

  @Override
  public Path place(PodDirectory directory, JsonNode volume) {
    return Path.of(volume.path("hostPath").path("path").asText());
  }

  /** Whether it is what its type says; the types that end in OrCreate make it. */
  static void check(Path path, String type) throws ConfigFailure, IOException {
    switch (type) {
      case "" -> { }
      case DIRECTORY_OR_CREATE -> {
        if (!Files.exists(path)) {
          Permissions.makeDirectory(path, Permissions.PUBLIC_DIRECTORY);
        }
        demand(Files.isDirectory(path), path, "a directory");
      }
      case "FileOrCreate" -> {
        if (!Files.exists(path)) {
          Permissions.set(Files.createFile(path), FILE_MODE);
        }
        demand(Files.isRegularFile(path), path, "a file");
      }
      case DIRECTORY -> demand(Files.isDirectory(path), path, "a directory");
      case "File" -> demand(Files.isRegularFile(path), path, "a file");
      case "Socket" -> demand(isOf(path, SOCKET), path, "a socket file");
      case "CharDevice" -> demand(isOf(path, CHARACTER_DEVICE), path, "a character device");
      case BLOCK -> demand(isOf(path, BLOCK_DEVICE), path, "a block device");
      default -> throw new ConfigFailure(type + " is an invalid volume type");
    }
  }

  private static boolean isOf(Path path, int type) throws IOException {
    return Files.exists(path) && ((int) Files.getAttribute(path, "unix:mode") & TYPE) == type;
  }

  private static void demand(boolean fulfilled, Path path, String what) throws ConfigFailure {
    if (!fulfilled) {
      throw new ConfigFailure("hostPath type check failed: " + path + " is not " + what);
    }
  }
}
