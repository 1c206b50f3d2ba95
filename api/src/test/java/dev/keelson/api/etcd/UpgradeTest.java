package dev.keelson.api.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.proto.etcd.AuthGrpc;
import dev.keelson.api.proto.etcd.AuthUserGetRequest;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.LeaseGrpc;
import dev.keelson.api.proto.etcd.LeaseTimeToLiveRequest;
import dev.keelson.api.proto.etcd.LeaseTimeToLiveResponse;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.mvcc.KeyValue;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What an earlier release has written opens whole. Each directory is that of a killed member of the first release with
 * its data format: part of what it had acknowledged is in its state, the rest in its log only.
 */
class UpgradeTest {
  private static final String DIRECTORY = "/data-format-1.zip";
  private static final long LEASE = 7587;

  @Test
  void data_of_format_1_opens_whole(@TempDir Path path) throws Exception {
    Archives.unpack(DIRECTORY, path);
    var request = Settings.read(List.of("--data-dir=" + path, "--listen-client-urls=http://127.0.0.1:0",
        "--advertise-client-urls=http://127.0.0.1:2379", "--listen-peer-urls=http://127.0.0.1:0",
        "--heartbeat-interval=1000", "--election-timeout=10000"), Map.of());
    Settings settings = assertInstanceOf(Settings.Request.Start.class, request).settings();
    try (RunningMember member = RunningMember.start(settings, (_, _) -> { })) {
      member.ready().get(60, TimeUnit.SECONDS);
      String address = "127.0.0.1:" + member.clientAddresses().getFirst().getPort();
      ManagedChannel channel = Grpc.newChannelBuilder(address, InsecureChannelCredentials.create()).build();
      try {
        checkKeys(KVGrpc.newBlockingStub(channel));
        checkLease(LeaseGrpc.newBlockingStub(channel));
        var anna = AuthGrpc.newBlockingStub(channel).userGet(AuthUserGetRequest.newBuilder().setName("anna").build());
        assertEquals(List.of("readers"), anna.getRolesList());
      } finally {
        channel.shutdownNow();
      }
      checkTree(address);
    }
  }

  /** Its log has two learners that were added with --max-learners=2, and one key after them. */
  @Test
  void data_of_format_2_opens_whole(@TempDir Path path) throws Exception {
    checkTwoLearners("/data-format-2.zip", path, 1);
  }

  /** The same, with the command that raises the format before the second learner. */
  @Test
  void data_of_format_3_opens_whole(@TempDir Path path) throws Exception {
    checkTwoLearners("/data-format-3.zip", path, 3);
  }

  private static void checkTwoLearners(String archive, Path path, int recordedFormat) throws Exception {
    Archives.unpack(archive, path);
    try (var member = JsonMember.start(path)) {
      assertEquals(recordedFormat, member.running().format().inUse());
      member.expect("", "kv/range", "{'key':'AA==','range_end':'AA=='}", "'revision':'3'", "'count':'2'");
      member.expect("", "cluster/member/list", "{}",
          "'peerURLs':['http://127.0.0.1:1'],'isLearner':true", "'peerURLs':['http://127.0.0.1:2'],'isLearner':true");
    }
  }

  private static void checkKeys(KVGrpc.KVBlockingStub kv) {
    var expected = new TreeMap<>(Map.of("/fixture/a", "a3", "/fixture/c", "c3", "/fixture/last", "in the log only",
        "/fixture/leased", "yes", "/fixture/txn", "1", "/fixture/txn2", "2"));
    for (int i = 1; i <= 12; i++) {
      expected.put("/fixture/many/" + i, "v" + i);
    }
    assertEquals(expected, all(kv, 0));
    assertEquals(Map.of("/fixture/a", "a2", "/fixture/b", "b2", "/fixture/c", "c1"), all(kv, 6));
    long revision = kv.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("/new")).build())
        .getHeader().getRevision();
    assertEquals(27, revision);
  }

  private static Map<String, String> all(KVGrpc.KVBlockingStub kv, long revision) {
    var all = new TreeMap<String, String>();
    var everything = ByteString.copyFrom(new byte[1]);
    for (KeyValue row : kv.range(RangeRequest.newBuilder().setKey(everything).setRangeEnd(everything)
        .setRevision(revision).build()).getKvsList()) {
      all.put(row.getKey().toStringUtf8(), row.getValue().toStringUtf8());
    }
    return all;
  }

  private static void checkLease(LeaseGrpc.LeaseBlockingStub leases) {
    LeaseTimeToLiveResponse lease =
        leases.leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder().setID(LEASE).setKeys(true).build());
    assertEquals(100_000_000, lease.getGrantedTTL());
    assertEquals(List.of(ByteString.copyFromUtf8("/fixture/leased")), lease.getKeysList());
  }

  private static void checkTree(String address) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      var request = HttpRequest.newBuilder(URI.create("http://" + address + "/v2/keys?recursive=true")).build();
      String tree = client.send(request, HttpResponse.BodyHandlers.ofString()).body();
      for (String node : List.of(
          "{\"key\":\"/queue/00000000000000000006\",\"value\":\"first\",\"modifiedIndex\":6,\"createdIndex\":6}",
          "{\"key\":\"/tree/one\",\"value\":\"11\",\"modifiedIndex\":7,\"createdIndex\":4}")) {
        assertTrue(tree.contains(node), tree);
      }
    }
  }
}
