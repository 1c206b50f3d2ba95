package dev.keelson.agent.csi.mount;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.base.Causes;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.file.FileSync;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Writes and deletes the files and directories around a driver's mounts. Nothing is deleted recursively: the kernel
 * refuses to delete a mount point, and a directory in which a driver has left data.
 */
record MountRecords(Layout layout, String node) {
  /** A key that kubelet lacks. A restarted agent needs it to rebuild {@code volumesInUse} without the API. */
  static final String ATTACHED = "attachRequired";

  void write(Staging staging, String name, boolean attached) throws IOException {
    write(layout.record(staging), content(staging.volume(), name, attached));
    try {
      Permissions.makeDirectory(layout.target(staging), Permissions.PRIVATE_DIRECTORY);
    } catch (FileAlreadyExistsException mounted) {
      // It is not examined: only the driver can repair a mount whose server or daemon is gone.
    }
  }

  /** Creates the directory above the target; the driver creates the target. */
  void write(Publication publication, boolean ephemeral, boolean attached) throws IOException {
    var record = layout.record(publication);
    if (!publication.block()) {
      write(record, content(publication.volume(), publication.name(), attached)
          .put("volumeLifecycleMode", ephemeral ? "Ephemeral" : "Persistent"));
    } else {
      var target = Permissions.makeParents(layout.target(publication));
      if (!Files.isSymbolicLink(record)) {
        Files.createSymbolicLink(Permissions.makeParents(record), target);
        FileSync.sync(parent(record));
      }
    }
  }

  private ObjectNode content(VolumeId volume, String name, boolean attached) {
    return JsonNodeFactory.instance.objectNode().put(ATTACHED, Boolean.toString(attached))
        .put("attachmentID", volume.attachmentName(node)).put("driverName", volume.driver()).put("nodeName", node)
        .put("specVolID", name).put("volumeHandle", volume.handle());
  }

  private static void write(Path file, ObjectNode content) throws IOException {
    var bytes = (content + "\n").getBytes(UTF_8);
    if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), bytes)) {
      return;
    }
    Files.write(Permissions.makeParents(tempFile(file)), bytes);
    AtomicFile.commit(tempFile(file), file);
  }

  private static Path tempFile(Path file) {
    return file.resolveSibling("new_" + Layout.RECORD);
  }

  void delete(Publication publication) throws IOException {
    var target = layout.target(publication);
    deleteTarget(target);
    deleteRecord(layout.record(publication));
    deleteIfEmpty(parent(target));
  }

  void delete(Staging staging) throws IOException {
    deleteTarget(layout.target(staging));
    var record = layout.record(staging);
    deleteRecord(record);
    deleteIfEmpty(parent(record));
    if (staging.block()) {
      deleteIfEmpty(parent(parent(record)));
    }
  }

  /**
   * Deletes what a crash has left half written or half deleted for a pod without known publications.
   *
   * @throws IOException if something is left that may be a driver's data
   */
  void deleteLeftovers(String podUid) throws IOException {
    for (var directory : OwnedFiles.entries(layout.fileSystems(podUid))) {
      deleteTarget(directory.resolve("mount"));
      deleteRecord(directory.resolve(Layout.RECORD));
      deleteTarget(directory);
    }
  }

  private static void deleteRecord(Path record) throws IOException {
    Files.deleteIfExists(tempFile(record));
    Files.deleteIfExists(record);
  }

  private static void deleteTarget(Path target) throws IOException {
    try {
      if (Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS) && Files.size(target) > 0) {
        throw new DirectoryNotEmptyException(target.toString());
      }
      Files.deleteIfExists(target);
    } catch (DirectoryNotEmptyException data) {
      throw new IOException(target + " is not empty, and may hold the driver's data; move or delete its content", data);
    } catch (IOException failed) {
      throw new IOException("cannot delete " + target + ", which may still be mounted: " + Causes.of(failed), failed);
    }
  }

  private static void deleteIfEmpty(Path directory) throws IOException {
    try {
      Files.deleteIfExists(directory);
    } catch (DirectoryNotEmptyException shared) {
      // The rest belongs to other pods, or to the driver.
    }
  }

  private static Path parent(Path path) {
    return requireNonNull(path.getParent());
  }
}
