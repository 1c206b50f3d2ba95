package dev.keelson.api.etcd;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.member.Bootstrap;
import dev.keelson.api.etcd.member.DataDirectory;
import dev.keelson.api.etcd.offline.DataDirectoryCopy;
import dev.keelson.api.proto.etcd.ClusterGrpc;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.Member;
import dev.keelson.api.proto.etcd.MemberListRequest;
import dev.keelson.api.proto.etcd.MemberListResponse;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member whose others are lost for good, and a copy of one, which never had any. */
class ForceNewClusterTest {
  private static final String PEER = "http://127.0.0.1:2380";
  private static final ByteString KEY = ByteString.copyFromUtf8("key");

  private static final Bootstrap THREE = new Bootstrap("m1", List.of(PEER), Map.of(
      "m1", List.of(PEER), "m2", List.of("http://127.0.0.1:2381"), "m3", List.of("http://127.0.0.1:2382")), "t");

  @TempDir
  Path home;

  @Test
  void it_serves_alone_and_keeps_its_ids() throws Exception {
    try (var directory = DataDirectory.open(home.resolve("m1"))) {
      directory.writeIdentity(THREE.identity());
    }
    var list = run("m1", ForceNewClusterTest::members, "--force-new-cluster");
    assertEquals(THREE.identity().clusterId(), list.getHeader().getClusterId());
    assertEquals(List.of(THREE.identity().memberId()), list.getMembersList().stream().map(Member::getID).toList());
  }

  @Test
  void what_was_broken_off_is_gone_on_with_also_without_the_flag() throws Exception {
    try (var directory = DataDirectory.open(home.resolve("m1"))) {
      directory.writeIdentity(THREE.identity());
      directory.setForcingNewCluster(true);
    }
    assertEquals(1, run("m1", ForceNewClusterTest::members).getMembersCount());
    try (var directory = DataDirectory.open(home.resolve("m1"))) {
      assertFalse(directory.isForcingNewCluster());
    }
  }

  @Test
  void a_copy_has_everything_and_is_another_cluster() throws Exception {
    var copy = new DataDirectoryCopy(home.resolve("copy"), Optional.empty());
    var original = run("m1", channel -> {
      KVGrpc.newBlockingStub(channel).put(PutRequest.newBuilder().setKey(KEY).setValue(KEY).build());
      assertDoesNotThrow(() -> copy.copyFrom(home.resolve("m1"), Optional.empty()), "it runs");
      return members(channel);
    });
    long copied = run("copy", channel ->
        KVGrpc.newBlockingStub(channel).range(RangeRequest.newBuilder().setKey(KEY).build()).getCount(),
        "--force-new-cluster");
    assertEquals(1, copied);
    var later = new DataDirectoryCopy(home.resolve("later"), Optional.of(home.resolve("later-log")));
    later.copyFrom(home.resolve("m1"), Optional.empty());
    var list = run("later", channel -> {
      assertEquals(1, KVGrpc.newBlockingStub(channel).range(RangeRequest.newBuilder().setKey(KEY).build()).getCount());
      return members(channel);
    }, "--force-new-cluster", "--wal-dir=" + home.resolve("later-log"));
    assertNotEquals(original.getHeader().getClusterId(), list.getHeader().getClusterId());
    assertEquals(original.getMembersList(), list.getMembersList());
  }

  @Test
  void a_copy_has_what_an_etcd_has_left_and_was_perhaps_not_taken_over_yet() throws Exception {
    var _ = run("m1", ForceNewClusterTest::members);
    Path snapshots = Files.createDirectories(home.resolve("m1/member/snap"));
    Files.writeString(snapshots.resolve("db"), "database");
    new DataDirectoryCopy(home.resolve("copy"), Optional.empty()).copyFrom(home.resolve("m1"), Optional.empty());
    assertEquals("database", Files.readString(home.resolve("copy/member/snap/db")));
  }

  @Test
  void a_copy_has_a_store_that_is_linked_from_another_disk() throws Exception {
    var _ = run("m1", ForceNewClusterTest::members);
    Path store = home.resolve("m1/member/store");
    Files.createSymbolicLink(store, Files.move(store, home.resolve("elsewhere")));
    new DataDirectoryCopy(home.resolve("copy"), Optional.empty()).copyFrom(home.resolve("m1"), Optional.empty());
    assertTrue(Files.exists(home.resolve("copy/member/store/live")));
  }

  private static MemberListResponse members(ManagedChannel channel) {
    return ClusterGrpc.newBlockingStub(channel).memberList(MemberListRequest.getDefaultInstance());
  }

  private <T> T run(String name, Function<ManagedChannel, T> question, String... more) throws Exception {
    var words = new ArrayList<>(List.of("--data-dir=" + home.resolve(name), "--name=m1",
        "--listen-client-urls=http://127.0.0.1:0", "--advertise-client-urls=http://127.0.0.1:2379",
        "--listen-peer-urls=http://127.0.0.1:0"));
    words.addAll(List.of(more));
    var request = Settings.read(words, Map.of());
    try (var member = RunningMember.start(
        assertInstanceOf(Settings.Request.Start.class, request).settings(), (_, _) -> { })) {
      member.ready().get(60, TimeUnit.SECONDS);
      var channel = Grpc.newChannelBuilder(
          "127.0.0.1:" + member.clientAddresses().getFirst().getPort(), InsecureChannelCredentials.create()).build();
      try {
        return question.apply(channel);
      } finally {
        channel.shutdownNow();
      }
    }
  }
}
