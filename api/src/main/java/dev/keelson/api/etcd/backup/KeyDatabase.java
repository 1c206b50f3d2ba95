package dev.keelson.api.etcd.backup;

import dev.keelson.api.etcd.bolt.BoltWriter;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.store.disk.PrivateFiles;
import dev.keelson.store.disk.StoreDirectory;
import dev.keelson.store.model.KeyValue;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Writes an etcd database with only keys, which may be added in any order. Only its creating thread uses it. */
public final class KeyDatabase implements AutoCloseable {
  private final Path work;
  private final RevisionSorter sorted;

  /** Works in a member's data directory, from which the next start removes leftover temporary files. */
  public KeyDatabase(Path directory) throws IOException {
    this.work = Files.createTempDirectory(directory, SnapshotMethod.PREFIX);
    this.sorted = new RevisionSorter(work);
  }

  public void add(KeyValue kv) throws IOException {
    sorted.add(kv);
  }

  /** Replaces the file atomically. */
  public void writeTo(Path file) throws IOException {
    Path draft = work.resolve(Backup.FILE);
    try (var channel = FileChannel.open(draft, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      new BoltWriter(channel)
          .bucket("key", bucket ->
              sorted.mergeInto((revision, sub, message) -> bucket.put(Backup.revisionKey(revision, sub), message)))
          .bucket("meta", _ -> {})
          .finish();
    }
    Path parent = file.toAbsolutePath().resolveSibling("");
    PrivateFiles.create(parent);
    AtomicFile.commit(draft, file);
  }

  @Override
  public void close() throws IOException {
    sorted.close();
    StoreDirectory.delete(work);
  }
}
