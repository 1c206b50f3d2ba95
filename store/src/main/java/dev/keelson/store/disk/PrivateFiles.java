package dev.keelson.store.disk;

import dev.keelson.base.file.FileSync;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restricts directories to the account of this process: they contain the secrets of the store. */
public final class PrivateFiles {
  private static final Logger LOG = LoggerFactory.getLogger(PrivateFiles.class);

  private static final Set<PosixFilePermission> OWNER_ONLY = EnumSet.of(
      PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE, PosixFilePermission.OWNER_EXECUTE);

  private PrivateFiles() {}

  /** The durable storage below the page cache. */
  @FunctionalInterface
  interface Disk {
    /** Forces the entries of a directory to disk. */
    void force(Path directory) throws IOException;
  }

  /** Creates missing directories of the path, and forces them to disk. Existing ones keep their permissions. */
  public static void create(Path directory) throws IOException {
    create(directory, FileSync::sync);
  }

  public static void create(Path directory, Disk disk) throws IOException {
    var changed = new ArrayList<Path>();
    for (Path missing = directory.toAbsolutePath(); !Files.isDirectory(missing); missing = missing.resolveSibling("")) {
      changed.add(missing.resolveSibling(""));
    }
    if (!changed.isEmpty()) {
      Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
    }
    for (Path parent : changed) {
      disk.force(parent);
    }
  }

  /** Removes other users' permissions from a tree. Earlier releases or a permissive umask may have left them. */
  public static void restrictTree(Path directory) throws IOException {
    Files.walkFileTree(directory.toRealPath(), new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) throws IOException {
        restrict(path);
        return FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) throws IOException {
        if (!attributes.isSymbolicLink()) {
          restrict(path);
        }
        return FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFileFailed(Path path, IOException closed) {
        return FileVisitResult.CONTINUE; // another account's, such as lost+found on a disk of its own
      }
    });
  }

  /** Removes other users' permissions from one file or directory. Only warns if that is not permitted. */
  public static void restrict(Path path) throws IOException {
    Set<PosixFilePermission> before = Files.getPosixFilePermissions(path);
    if (OWNER_ONLY.containsAll(before)) {
      return;
    }
    Set<PosixFilePermission> after = EnumSet.copyOf(OWNER_ONLY);
    after.retainAll(before);
    try {
      Files.setPosixFilePermissions(path, after);
    } catch (FileSystemException notOurs) {
      LOG.warn("failed to restrict access to {}: {}; other users of this machine can read the store's data. Make the"
          + " user that runs the server its owner, and set mode 700", path,
          notOurs.getReason());
    }
  }
}
