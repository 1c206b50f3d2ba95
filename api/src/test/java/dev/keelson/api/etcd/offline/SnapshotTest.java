package dev.keelson.api.etcd.offline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.keelson.api.etcd.bolt.BoltWriter;
import dev.keelson.api.etcd.member.Bootstrap;
import dev.keelson.api.proto.mvcc.KeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotTest {
  private static final List<String> PEER = List.of("http://127.0.0.1:2380");
  private static final Bootstrap MEMBER = new Bootstrap("m1", PEER, Map.of("m1", PEER), "token");

  @TempDir
  Path home;

  @Test
  void a_restore_can_raise_the_revision_above_all_keys() throws Exception {
    Path file = home.resolve("backup.db");
    try (var database = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      new BoltWriter(database)
          .bucket("key", rows -> {
            rows.put(row(4), KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("a")).build().toByteArray());
            rows.put(row(7), KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("b")).build().toByteArray());
          })
          .bucket("meta", _ -> { })
          .finish();
    }
    new Snapshot(file).restore(home.resolve("data"), MEMBER, false, 100);
    assertEquals(107, KeyHash.newestRevision(home.resolve("data/member/snap/db")));
    assertEquals(2, new EtcdDatabase(home.resolve("data/member/snap/db")).status().keys());
  }

  @Test
  void a_file_that_is_no_database_leaves_no_directory() throws Exception {
    Path file = Files.write(home.resolve("backup.db"), new byte[8_192]);
    assertThrows(IOException.class, () -> new Snapshot(file).restore(home.resolve("data"), MEMBER, false, 0));
    assertTrue(Files.notExists(home.resolve("data")));
  }

  private static byte[] row(long revision) {
    return ByteBuffer.allocate(2 * Long.BYTES + 1).putLong(revision).put((byte) '_').putLong(0).array();
  }
}
