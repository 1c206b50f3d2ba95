package dev.keelson.api.etcd.offline;

import dev.keelson.api.etcd.bolt.BoltReader;
import dev.keelson.store.model.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * The hash of all versions of keys up to a revision, which must be equal on all members of a cluster.
 *
 * @param revision the last revision included
 * @param compactedTo -1 when nothing was ever compacted
 */
public record KeyHash(int hash, long revision, long compactedTo) {
  /** Returns the hash of an etcd database as etcd computes it; revision 0 means the newest. */
  public static KeyHash of(Path file, long wanted) throws IOException {
    try (BoltReader database = BoltReader.open(file)) {
      long compactedTo = compactedTo(database);
      long newest = newestRevision(database, compactedTo);
      if (wanted > 0 && wanted < compactedTo) {
        throw new IOException("mvcc: required revision has been compacted");
      }
      if (wanted > newest) {
        throw new IOException("mvcc: required revision is a future revision");
      }
      long revision = wanted == 0 ? newest : wanted;
      return new KeyHash(sum(database, revision, compactedTo), revision, compactedTo);
    }
  }

  /** Returns the revision at which a member would start from this database. Reads all rows. */
  static long newestRevision(Path file) throws IOException {
    try (BoltReader database = BoltReader.open(file)) {
      return newestRevision(database, compactedTo(database));
    }
  }

  private static long newestRevision(BoltReader database, long compactedTo) throws IOException {
    long[] newest = {Math.max(1, compactedTo)};
    database.read(KeyRow.BUCKET, (name, _) -> newest[0] = Math.max(newest[0], KeyRow.of(name).revision()));
    return newest[0];
  }

  private static long compactedTo(BoltReader database) throws IOException {
    long[] revision = {-1};
    database.read("meta", (name, value) -> {
      if (name.equals(Bytes.utf8("finishedCompactRev")) || name.equals(Bytes.utf8("scheduledCompactRev"))) {
        revision[0] = Math.max(revision[0], KeyRow.of(value).revision());
      }
    });
    return revision[0];
  }

  /** Up to the compacted revision, only versions that were still current are hashed. */
  private static int sum(BoltReader database, long revision, long compactedTo) throws IOException {
    Set<KeyRow> kept = liveRows(database, revision);
    var sum = new CRC32C();
    sum.update(KeyRow.BUCKET.getBytes(StandardCharsets.UTF_8));
    database.read(KeyRow.BUCKET, (key, value) -> {
      KeyRow row = KeyRow.of(key);
      boolean compactedAway = row.revision() <= compactedTo && !kept.isEmpty() && !kept.contains(row);
      boolean tombstoneAtCompaction = row.revision() == compactedTo && row.ends();
      if (row.revision() <= revision && !compactedAway && !tombstoneAtCompaction) {
        sum.update(key.array());
        sum.update(value.array());
      }
    });
    return (int) sum.getValue();
  }

  private static Set<KeyRow> liveRows(BoltReader database, long revision) throws IOException {
    Map<Bytes, KeyRow> last = new HashMap<>();
    database.read(KeyRow.BUCKET, (key, value) -> {
      KeyRow row = KeyRow.of(key);
      if (row.revision() <= revision) {
        last.merge(KeyRow.key(value), row, (one, other) -> other.isAfter(one) ? other : one);
      }
    });
    last.values().removeIf(KeyRow::ends);
    return new HashSet<>(last.values());
  }
}
