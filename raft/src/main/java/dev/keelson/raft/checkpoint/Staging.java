package dev.keelson.raft.checkpoint;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Holds checkpoints during a transfer, on the state's file system, so that files are linked and moved, not copied. */
public record Staging(Path directory) {
  private static final String INCOMING = "incoming";
  private static final String OUTGOING = "outgoing";
  private static final String LINKED = "linked";

  /** The suffix of RocksDB's tables, which are immutable, so two states can share them. They are most of a state. */
  private static final String TABLE = ".sst";

  Path incoming() {
    return directory.resolve(INCOMING);
  }

  Path outgoing() {
    return directory.resolve(OUTGOING);
  }

  /** Hard-links the received tables, because installing the checkpoint moves its files away. */
  void linkTables() throws IOException {
    Path linked = directory.resolve(LINKED);
    FileTrees.remove(linked);
    Files.createDirectory(linked);
    for (Path file : FileTrees.files(incoming())) {
      if (file.toString().endsWith(TABLE)) {
        Path link = linked.resolve(incoming().relativize(file));
        Files.createDirectories(link.resolveSibling("."));
        try {
          Files.createLink(link, file);
        } catch (FileSystemException | UnsupportedOperationException noLinks) {
          return; // without hard links, the next transfer sends all files again
        }
      }
    }
  }

  /** Moves the links back after the installation, so that the next transfer can skip these tables. */
  void keepLinkedTables() throws IOException {
    FileTrees.remove(incoming());
    Files.move(directory.resolve(LINKED), incoming());
  }

  /** Removes the files that a killed process left behind, also in the directory that earlier releases used. */
  public void removeLeftovers(Path legacyDirectory) throws IOException {
    FileTrees.remove(directory);
    FileTrees.remove(legacyDirectory.resolve(INCOMING));
    FileTrees.remove(legacyDirectory.resolve(OUTGOING));
  }
}
