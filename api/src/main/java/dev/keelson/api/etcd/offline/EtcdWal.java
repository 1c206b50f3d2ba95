package dev.keelson.api.etcd.offline;

import com.google.protobuf.ByteString;
import dev.keelson.api.etcd.bolt.BoltReader;
import dev.keelson.store.model.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Scanner;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/**
 * The write-ahead log of an etcd. etcd acknowledges a write when it is in this log, and commits its database up to 100
 * ms later. Only the database is imported, so the database of a killed etcd can lack acknowledged writes.
 *
 * <p>The database's {@code consistent_index} alone is not conclusive: etcd 3.4 does not advance it for leases, nor for
 * requests that change nothing, not even when it stops. So it only counts if the etcd was not stopped cleanly.
 */
public record EtcdWal(Path directory) {
  /** A sequence number and the first index, in hexadecimal. */
  private static final Pattern SEGMENT = Pattern.compile("\\p{XDigit}{16}-\\p{XDigit}{16}\\.wal");
  private static final int INDEX_FROM = 17;
  private static final int INDEX_TO = 33;

  /** The header field of an {@code InternalRaftRequest}. v2 requests and membership changes have none. */
  private static final int HEADER = 100;
  /** The request fields that change keys (4 to 6), leases (8, 9), users and roles. */
  private static final List<Integer> CHANGES =
      List.of(4, 5, 6, 8, 9, 1000, 1011, 1100, 1101, 1103, 1104, 1105, 1200, 1201, 1203, 1204);
  private static final int V2_PATH = 3;
  private static final String V2_KEYS = "/1/";

  /** Throws, with the remedy, if this log may have changes that the database lacks. There need not be a log. */
  public void requireAppliedTo(Path database) throws IOException {
    List<Path> segments = segments();
    if (segments.isEmpty() || wasClosed(segments.getLast())) {
      return;
    }
    long applied = consistentIndex(database);
    for (Path segment : segments.reversed()) {
      if (anyEntryMatches(segment, (_, entry) -> entry.index() > applied && isChange(entry))) {
        throw new IOException("the etcd that wrote " + database + " was not stopped cleanly: its log has changes after"
            + " entry " + applied + ", which may be acknowledged and missing in that database; start that etcd once,"
            + " stop it with SIGTERM when it is ready, and try again; or remove " + directory
            + " to continue without these changes");
      }
      if (firstIndex(segment) <= applied) {
        return;
      }
    }
  }

  /** Whether clients have written v2 keys, as far as this log and the snapshots of the v2 tree reach back. */
  public boolean hasV2Keys(Path snapshots) throws IOException {
    for (Path segment : segments()) {
      if (anyEntryMatches(segment, (_, entry) -> entry.request().getField(V2_PATH).getLengthDelimitedList().stream()
          .anyMatch(path -> path.startsWith(ByteString.copyFromUtf8(V2_KEYS))))) {
        return true;
      }
    }
    try (var files = Files.newDirectoryStream(snapshots, "*.snap")) {
      for (Path file : files) {
        try (var text = new Scanner(file, StandardCharsets.ISO_8859_1).useDelimiter("\"Path\":\"")) {
          if (text.tokens().anyMatch(node -> node.startsWith(V2_KEYS))) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private List<Path> segments() throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (var files = Files.list(directory)) {
      return files.filter(file -> SEGMENT.matcher(String.valueOf(file.getFileName())).matches()).sorted().toList();
    }
  }

  /**
   * Whether etcd stopped cleanly, which removes its preallocated segment. That file is 0.tmp after a start, and
   * alternates with 1.tmp at each new segment. So 1.tmp is from an earlier kill if the last segment has a start.
   */
  private boolean wasClosed(Path last) throws IOException {
    return Files.notExists(directory.resolve("0.tmp"))
        && (Files.notExists(directory.resolve("1.tmp")) || anyEntryMatches(last, EtcdWal::isStart));
  }

  /** A member publishes its attributes in the v2 tree at each start. */
  private static boolean isStart(Long memberId, WalReader.Entry entry) {
    var path = ByteString.copyFromUtf8("/0/members/" + Long.toHexString(memberId) + "/attributes");
    return entry.request().getField(V2_PATH).getLengthDelimitedList().contains(path);
  }

  private static boolean isChange(WalReader.Entry entry) {
    return entry.request().hasField(HEADER) && CHANGES.stream().anyMatch(entry.request()::hasField);
  }

  /** {@code wanted} is called with the member ID and each entry. */
  private static boolean anyEntryMatches(Path segment, BiPredicate<Long, WalReader.Entry> wanted) throws IOException {
    try (var reader = new WalReader(segment)) {
      for (var entry = reader.next(); entry.isPresent(); entry = reader.next()) {
        if (wanted.test(reader.memberId(), entry.get())) {
          return true;
        }
      }
      return false;
    }
  }

  private static long firstIndex(Path segment) {
    return Long.parseUnsignedLong(String.valueOf(segment.getFileName()), INDEX_FROM, INDEX_TO, 16);
  }

  private static long consistentIndex(Path database) throws IOException {
    long[] index = {0};
    try (BoltReader reader = BoltReader.open(database)) {
      reader.read("meta", (name, value) -> {
        if (name.equals(Bytes.utf8("consistent_index"))) {
          index[0] = ByteBuffer.wrap(value.array()).getLong();
        }
      });
    }
    return index[0];
  }
}
