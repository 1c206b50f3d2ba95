package dev.keelson.orchestrator.operations.manifests;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

/**
 * The attributes that change with the content of a file, or of the target of a link.
 *
 * @param changed the inode's change time, which {@code cp -p} cannot preserve
 */
record FileStamp(Path file, long inode, long size, int mode, FileTime modified, FileTime changed) {
  private static final int TYPE = 0xf000;
  private static final int REGULAR = 0x8000;
  private static final int DIRECTORY = 0x4000;
  private static final int OTHERS_WRITE = 2;

  static FileStamp of(Path file) throws IOException {
    var all = Files.readAttributes(file, "unix:ino,size,mode,lastModifiedTime,ctime");
    return new FileStamp(file, (Long) requireNonNull(all.get("ino")), (Long) requireNonNull(all.get("size")),
        (Integer) requireNonNull(all.get("mode")), (FileTime) requireNonNull(all.get("lastModifiedTime")),
        (FileTime) requireNonNull(all.get("ctime")));
  }

  boolean isRegular() {
    return (mode & TYPE) == REGULAR;
  }

  boolean isDirectory() {
    return (mode & TYPE) == DIRECTORY;
  }

  boolean isWorldWritable() {
    return (mode & OTHERS_WRITE) != 0;
  }

  String worldWritableError() {
    return "every user may write to " + file + ", and so could act as the cluster's administrator;"
        + " run \"chmod o-w\" on it";
  }
}
