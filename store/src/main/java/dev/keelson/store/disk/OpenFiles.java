package dev.keelson.store.disk;

import dev.keelson.base.file.FileSync;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Holds a directory's files open, so that they can be copied even if another process renames or deletes them. One
 * thread uses an instance.
 */
public final class OpenFiles implements AutoCloseable {
  /** RocksDB's lock file. It is skipped, because closing it would release the lock if this process holds it. */
  private static final String LOCK = "LOCK";

  private final Map<String, FileChannel> files = new LinkedHashMap<>();

  private OpenFiles() {}

  /** Leaves out files that disappear between listing and opening. */
  public static OpenFiles in(Path directory) throws IOException {
    var open = new OpenFiles();
    try (DirectoryStream<Path> paths = Files.newDirectoryStream(directory, Files::isRegularFile)) {
      for (Path path : paths) {
        open.add(path);
      }
      return open;
    } catch (IOException | RuntimeException failed) {
      open.close();
      throw failed;
    }
  }

  private void add(Path path) throws IOException {
    try {
      if (!path.endsWith(LOCK)) {
        files.put(String.valueOf(path.getFileName()), FileChannel.open(path));
      }
    } catch (NoSuchFileException _) {
      // The caller checks that the copy has what it needs.
    }
  }

  /** Copies all files with their present content, and forces them to disk. */
  public void copyTo(Path directory) throws IOException {
    PrivateFiles.create(directory);
    for (String name : files.keySet()) {
      copy(directory.resolve(name));
    }
    FileSync.sync(directory);
  }

  /** Copies the file that has the name of {@code target}. */
  public void copy(Path target) throws IOException {
    FileChannel from = Objects.requireNonNull(files.get(String.valueOf(target.getFileName())));
    try (FileChannel to = FileChannel.open(target, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING,
        StandardOpenOption.WRITE)) {
      long size = from.size();
      long done = 0;
      while (done < Math.min(size, from.size())) {
        done += from.transferTo(done, size - done, to);
      }
      to.force(true);
    }
  }

  @Override
  public void close() throws IOException {
    for (FileChannel file : files.values()) {
      file.close();
    }
  }
}
