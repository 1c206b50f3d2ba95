package dev.keelson.api.etcd.offline;

import dev.keelson.api.etcd.member.Bootstrap;
import dev.keelson.api.etcd.member.DataDirectory;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.base.Sha256;
import dev.keelson.base.file.FileSync;
import dev.keelson.store.disk.PrivateFiles;
import dev.keelson.store.model.Bytes;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A file that {@code snapshot save} has written, from Keelson or etcd: a database followed by its SHA-256. */
public record Snapshot(Path file) {
  private static final int SUM_BYTES = 32;
  private static final int SECTOR_BYTES = 512;
  private static final int READ_BYTES = 1 << 20;

  /**
   * Creates the data directory of a member that starts with this state. The member imports it when it starts, so all
   * members of a new cluster can use the same snapshot.
   *
   * @param member the new member and its cluster
   * @param verifiesHash whether the snapshot must have a valid SHA-256
   * @param bump added to the revision, so that clients that have seen later revisions see none twice
   */
  public void restore(Path dataDirectory, Bootstrap member, boolean verifiesHash, long bump)
      throws IOException, DirectoryException {
    if (verifiesHash) {
      verifyChecksum();
    }
    var identity = member.identity();
    if (Files.isDirectory(dataDirectory)) {
      try (var entries = Files.list(dataDirectory)) {
        if (entries.findAny().isPresent()) {
          throw new IOException("data-dir \"" + dataDirectory + "\" not empty or could not be read");
        }
      }
    }
    long revision = KeyHash.newestRevision(file); // rejects a broken file before anything is created
    try (DataDirectory directory = DataDirectory.open(dataDirectory)) {
      Path database = directory.path().resolve("snap").resolve("db");
      PrivateFiles.create(directory.path().resolve("snap"));
      new DatabaseRewrite(Set.of("members", "members_removed"), bump == 0 ? Map.of() : compactionRows(revision + bump))
          .copy(file, database);
      FileSync.sync(directory.path().resolve("snap")); // with only an identity, the member would start empty
      directory.writeIdentity(identity);
    }
  }

  /** The skipped revisions have no events, so they are marked as compacted. */
  private static Map<String, Optional<Bytes>> compactionRows(long revision) {
    var row = Optional.of(Bytes.wrap(
        ByteBuffer.allocate(2 * Long.BYTES + 1).putLong(revision).put((byte) '_').putLong(0).array()));
    return Map.of("finishedCompactRev", row, "scheduledCompactRev", row);
  }

  private void verifyChecksum() throws IOException {
    long size = Files.size(file);
    if (size % SECTOR_BYTES != SUM_BYTES) {
      throw new IOException("snapshot missing hash but --skip-hash-check=false");
    }
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file), READ_BYTES)) {
      MessageDigest sum = Sha256.newDigest();
      byte[] buffer = new byte[SECTOR_BYTES];
      for (long left = size - SUM_BYTES; left > 0; left -= SECTOR_BYTES) {
        sum.update(buffer, 0, in.readNBytes(buffer, 0, SECTOR_BYTES));
      }
      byte[] expected = in.readNBytes(SUM_BYTES);
      byte[] found = sum.digest();
      if (!Arrays.equals(expected, found)) {
        throw new IOException("expected sha256 " + formatBytes(expected) + ", got " + formatBytes(found));
      }
    }
  }

  /** Formats bytes as Go does. */
  private static String formatBytes(byte[] octets) {
    var text = new StringBuilder("[");
    for (byte octet : octets) {
      text.append(text.length() == 1 ? "" : " ").append(octet & 0xff);
    }
    return text.append(']').toString();
  }
}
