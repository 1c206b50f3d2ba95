package dev.keelson.api.etcd.offline;

import dev.keelson.api.etcd.bolt.BoltReader;
import dev.keelson.api.etcd.bolt.BoltWriter;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.file.FileSync;
import dev.keelson.store.model.Bytes;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Writes an etcd database to a new file: without free pages, and with some rows changed.
 *
 * @param emptied buckets that lose all their rows
 * @param meta new values for rows of the bucket {@code meta}; an empty value deletes the row
 */
record DatabaseRewrite(Set<String> emptied, Map<String, Optional<Bytes>> meta) {
  static final DatabaseRewrite NO_CHANGES = new DatabaseRewrite(Set.of(), Map.of());

  DatabaseRewrite {
    emptied = Set.copyOf(emptied);
    meta = Map.copyOf(meta);
  }

  /** Replaces the file atomically. Waits while an etcd has it open. */
  void inPlace(Path file, Duration lockTimeout) throws IOException {
    try (var _ = DatabaseLock.acquire(file, lockTimeout)) {
      Path draft = file.resolveSibling(file.getFileName() + ".tmp");
      Files.deleteIfExists(draft);
      copy(file, draft);
      keepOwnerAndMode(file, draft);
      AtomicFile.commit(draft, file);
    }
  }

  /** Needed when root rewrites the files of an etcd that runs under its own account. */
  private static void keepOwnerAndMode(Path old, Path draft) throws IOException {
    var wanted = Files.readAttributes(old, PosixFileAttributes.class);
    var view = Files.getFileAttributeView(draft, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    if (!view.getOwner().equals(wanted.owner())) {
      view.setOwner(wanted.owner());
      view.setGroup(wanted.group());
    }
    view.setPermissions(wanted.permissions());
    FileSync.sync(draft);
  }

  void copy(Path from, Path to) throws IOException {
    try (BoltReader source = BoltReader.open(from);
        FileChannel file = FileChannel.open(to, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
      var target = new BoltWriter(file);
      for (String bucket : source.buckets()) {
        target.bucket(bucket, rows -> {
          if (bucket.equals("meta")) {
            for (var row : newMetaRows(source).entrySet()) {
              rows.put(row.getKey().getBytes(StandardCharsets.UTF_8), row.getValue().array());
            }
          } else if (!emptied.contains(bucket)) {
            source.read(bucket, (key, value) -> rows.put(key.array(), value.array()));
          }
        });
      }
      target.finish();
      file.force(true);
    }
  }

  /** Returns the new {@code meta} bucket. It has only a few rows, with ASCII names. */
  private Map<String, Bytes> newMetaRows(BoltReader source) throws IOException {
    var rows = new TreeMap<String, Bytes>();
    source.read("meta", (key, value) -> rows.put(new String(key.array(), StandardCharsets.UTF_8), value));
    meta.forEach((name, value) -> value.ifPresentOrElse(bytes -> rows.put(name, bytes), () -> rows.remove(name)));
    return rows;
  }
}
