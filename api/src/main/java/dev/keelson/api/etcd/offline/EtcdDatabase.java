package dev.keelson.api.etcd.offline;

import dev.keelson.api.etcd.bolt.BoltReader;
import dev.keelson.store.model.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.CRC32C;

/** An etcd database file: a snapshot, or {@code member/snap/db} of a stopped member. */
public record EtcdDatabase(Path file) {
  private static final Bytes COMPACTED = Bytes.utf8("finishedCompactRev");
  private static final Bytes STORAGE_VERSION = Bytes.utf8("storageVersion");

  /**
   * The output of {@code snapshot status}.
   *
   * @param hash a CRC-32C of everything
   * @param keys the number of keys
   * @param rows the number of rows in all buckets, which etcd 3.4 and 3.5 call the total of keys
   * @param version the storage version; empty before etcd 3.6
   */
  public record Status(int hash, long revision, long keys, long rows, long sizeBytes, String version) {}

  /** Reads the whole database. */
  public Status status() throws IOException {
    try (BoltReader database = BoltReader.open(file)) {
      var sum = new CRC32C();
      Set<Bytes> keys = new HashSet<>();
      long[] revision = {0};
      long[] rows = {0};
      String[] version = {""};
      for (String bucket : database.buckets()) {
        sum.update(bucket.getBytes(StandardCharsets.UTF_8));
        boolean isKeys = bucket.equals(KeyRow.BUCKET);
        boolean isMeta = bucket.equals("meta");
        database.read(bucket, (key, value) -> {
          sum.update(key.array());
          sum.update(value.array());
          rows[0]++;
          if (isKeys) {
            KeyRow row = KeyRow.of(key);
            revision[0] = row.revision();
            var _ = row.ends() ? keys.remove(KeyRow.key(value)) : keys.add(KeyRow.key(value));
          } else if (isMeta && key.equals(COMPACTED)) { // the row of the last deletion may be gone
            revision[0] = Math.max(revision[0], KeyRow.of(value).revision());
          } else if (isMeta && key.equals(STORAGE_VERSION)) {
            version[0] = new String(value.array(), StandardCharsets.UTF_8);
          }
        });
      }
      return new Status((int) sum.getValue(), revision[0], keys.size(), rows[0], database.sizeBytes(), version[0]);
    }
  }
}
