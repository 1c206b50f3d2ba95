package dev.keelson.acceptance.compatibility;

import static dev.keelson.acceptance.compatibility.SampleObjects.DEFAULT;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.Ran;
import dev.keelson.acceptance.wire.Wire;
import dev.keelson.api.proto.etcd.DowngradeRequest;
import dev.keelson.api.proto.etcd.MemberAddRequest;
import dev.keelson.api.proto.etcd.MemberListRequest;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters of the released commits are upgraded one member at a time, while a client writes. */
@Tag("api")
@Timeout(1_800)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ReleasesIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final String FIRST = "0d0422f";
  private static final String SECOND = "8c994a69";
  private static final String THIRD = "d8067c05";
  private static final String FOURTH = "bef43aed0"; // 0.2.0
  private static final String NEWER_DATA = "written in another format .*keelson-data-format 3";

  private final Map<String, Release> releases = new HashMap<>();

  @BeforeAll
  @Timeout(1_800)
  void build(@TempDir Path directory) {
    releases.putAll(Stream.of(FIRST, SECOND, THIRD, FOURTH).parallel()
        .collect(Collectors.toMap(commit -> commit, commit -> Release.build(commit, directory))));
  }

  /** m1 and m3 begin with the first release, m2 with the second. */
  private Path releaseOf(int ordinal) {
    return requireNonNull(releases.get(ordinal == 1 ? SECOND : FIRST)).etcd();
  }

  @Test
  void members_go_forward_and_back_until_a_new_format_is_in_use() {
    var current = Program.ours().executable();
    try (var cluster = Cluster.prepare(Program.ours(), 3)) {
      IntStream.range(0, 3).forEach(i -> cluster.member(i).changeExecutable(releaseOf(i)));
      cluster.members().forEach(Member::start);
      cluster.members().forEach(Member::awaitReady);
      var load = new Load("k", (ordinal, name) -> put(cluster.member(ordinal), name), cluster::logs);
      try (load) {
        cluster.member(0).changeFlags(List.of("--max-learners=2", "--strict-reconfig-check=false"));
        replace(cluster, 0, current, load);
        addLearner(cluster.member(0), "http://127.0.0.1:" + Ports.free());
        assertReleasesApplyADowngrade(cluster);
        replace(cluster, 1, current, load);
        replace(cluster, 2, current, load);
        for (int i = 1; i < 3; i++) {
          replace(cluster, i, releaseOf(i), load);
          assertSecondLearnerWaitsFor("member m" + (i + 1) + " runs an older release", cluster);
          replace(cluster, i, current, load);
        }
      }
      for (var member : cluster.members()) {
        load.assertNothingLost(keys(member));
      }
      cluster.member(2).stop();
      assertSecondLearnerWaitsFor("member m3 has to confirm that it reads data format 3", cluster);
      cluster.member(2).restart();
      assertOlderReleasesStayOut(cluster);
      load.assertNothingLost(keys(cluster.member(1)));
    }
  }

  /** Only m1 is upgraded. The others must go on applying the log. */
  private static void assertReleasesApplyADowngrade(Cluster cluster) {
    try (var wire = Wire.to(cluster.member(0))) {
      var request = DowngradeRequest.newBuilder().setVersion("3.6");
      Await.until("the cluster has the version of its oldest member", LIMIT, cluster::logs,
          () -> wire.maintenance().downgrade(request.build()).getVersion().equals("3.6"));
      var _ = wire.maintenance().downgrade(request.setAction(DowngradeRequest.DowngradeAction.ENABLE).build());
      cluster.members().forEach(member -> put(member, "during-the-downgrade"));
      var _ = wire.maintenance().downgrade(request.setAction(DowngradeRequest.DowngradeAction.CANCEL).build());
    }
  }

  private static void replace(Cluster cluster, int ordinal, Path executable, Load load) {
    var member = cluster.member(ordinal);
    load.replacing(ordinal, () -> {
      member.stop();
      member.changeExecutable(executable);
      member.restart();
    });
  }

  /** Waits, because a member on a slow machine may fail to respond in time, which is another refusal. */
  private static void assertSecondLearnerWaitsFor(String reason, Cluster cluster) {
    var url = "http://127.0.0.1:" + Ports.free();
    Await.until("the refusal says: " + reason, LIMIT, cluster::logs, () -> {
      var refused = assertThrows(StatusRuntimeException.class, () -> addLearner(cluster.member(0), url));
      assertTrue(String.valueOf(refused.getMessage()).contains(reason), refused::toString);
      return true;
    });
  }

  /** A second learner raises the format. It runs the first release, and has to stop with a sentence. */
  private void assertOlderReleasesStayOut(Cluster cluster) {
    var learner = cluster.newcomer();
    addLearner(cluster.member(0), learner.peerUrl());
    var all = new ArrayList<String>();
    try (var wire = Wire.to(cluster.member(0))) {
      wire.cluster().memberList(MemberListRequest.getDefaultInstance()).getMembersList()
          .forEach(each -> all.add((each.getPeerURLs(0).equals(learner.peerUrl()) ? learner.name() : "x" + all.size())
              + "=" + each.getPeerURLs(0)));
    }
    learner.changeFlags(List.of("--initial-cluster=" + String.join(",", all)));
    assertRefuses(learner, releaseOf(0), "it was written by another release|run the release that wrote it");

    var member = cluster.member(1);
    put(member, "applied-after-the-format");
    member.kill();
    for (var commit : List.of(FIRST, SECOND)) {
      assertRefuses(member, requireNonNull(releases.get(commit)).etcd(), NEWER_DATA);
    }
    member.changeExecutable(Program.ours().executable());
    member.restart();
  }

  private static void assertRefuses(Member member, Path executable, String sentence) {
    member.changeExecutable(executable);
    member.start();
    assertNotEquals(0, member.running().awaitExit(LIMIT), member::log);
    assertTrue(member.running().log().lines().anyMatch(line -> line.matches(".*(" + sentence + ").*")), member::log);
  }

  private static void addLearner(Member at, String peerUrl) {
    try (var wire = Wire.to(at)) {
      var _ = wire.cluster().memberAdd(MemberAddRequest.newBuilder().addPeerURLs(peerUrl).setIsLearner(true).build());
    }
  }

  private static String put(Member member, String key) {
    try (var wire = Wire.to(member)) {
      var request = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
      return Long.toString(wire.kv().put(request).getHeader().getRevision());
    }
  }

  private static Map<String, String> keys(Member member) {
    var everything = ByteString.copyFrom(new byte[1]);
    try (var wire = Wire.to(member)) {
      return wire.kv().range(RangeRequest.newBuilder().setKey(everything).setRangeEnd(everything).build()).getKvsList()
          .stream().collect(Collectors.toMap(row -> row.getKey().toStringUtf8(), row -> "" + row.getModRevision()));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {FIRST, SECOND})
  void servers_go_forward_and_back_without_a_lost_request(String commit, @TempDir Path home) throws Exception {
    var release = requireNonNull(releases.get(commit)).keelson();
    try (var servers = new Servers(home)) {
      servers.start(release);
      var objects = SampleObjects.create(servers.get(0));
      var load = new Load("up-", (ordinal, name) -> createConfigMap(servers.get(ordinal), name), servers::logs);
      try (load) {
        load.replacing(0, () -> servers.restart(0, Program.keelson()));
        assertContains("Versions:      mixed: servers ", status(servers.get(0)));
        var early = rotateKey(servers.get(0));
        assertNotEquals(0, early.exit(), early::toString);
        assertContains("runs an older release, which cannot read data format 3; upgrade it first", early.err());
        load.replacing(1, () -> servers.restart(1, Program.keelson()));
        load.replacing(2, () -> servers.restart(2, Program.keelson()));
        load.replacing(0, () -> servers.restart(0, release));
        assertEquals(objects, SampleObjects.read(servers.get(0)));
        load.replacing(0, () -> servers.restart(0, Program.keelson()));
      }
      load.assertNothingLost(configMaps(servers.get(1)));
      assertEquals(objects, SampleObjects.read(servers.get(2)));
      if (commit.equals(SECOND)) {
        assertLeaderRestartsUnnoticed(servers);
      }
      assertRotationKeepsOut(release, servers);
    }
  }

  /** These releases read format 3, so servers can return to them also after that format is in use. */
  @ParameterizedTest
  @ValueSource(strings = {THIRD, FOURTH})
  void servers_with_encrypted_secrets_go_forward_and_back_without_a_lost_request(String commit, @TempDir Path home)
      throws Exception {
    var release = requireNonNull(releases.get(commit)).keelson();
    try (var servers = new Servers(home)) {
      servers.start(release);
      var encrypted = servers.get(0).administer(release, "secrets", "rotate", "--timeout=3m");
      assertEquals(0, encrypted.exit(), encrypted::toString);
      var objects = SampleObjects.create(servers.get(0));
      var load = new Load("up-", (ordinal, name) -> createConfigMap(servers.get(ordinal), name), servers::logs);
      try (load) {
        for (var program : List.of(Program.keelson(), release, Program.keelson())) {
          for (int ordinal : List.of(0, 1, 2)) {
            load.replacing(ordinal, () -> servers.restart(ordinal, program));
            assertEquals(objects, SampleObjects.read(servers.get(ordinal)));
          }
        }
      }
      load.assertNothingLost(configMaps(servers.get(1)));
      var status = status(servers.get(0));
      assertTrue(Pattern.compile("Versions: +all .*; data format 3").matcher(status).find(), status);
    }
  }

  /** The releases close their port first. The current one leaves the endpoints, so a pod needs no second attempt. */
  private static void assertLeaderRestartsUnnoticed(Servers servers) throws IOException, InterruptedException {
    var status = status(servers.get(0));
    assertTrue(Pattern.compile("Versions: +all .*; data format 1").matcher(status).find(), status);
    var leader = Pattern.compile("(?m)^m(\\d) +leader").matcher(status);
    assertTrue(leader.find(), status);
    var load = new Load("re-", (ordinal, name) -> {
      var listed = servers.endpoints();
      return createConfigMap(listed.get(ordinal % listed.size()), name);
    }, servers::logs);
    try (load) {
      load.awaitProgress();
      servers.restart(Integer.parseInt(leader.group(1)) - 1, Program.keelson());
      Await.until("the server is an endpoint again", LIMIT, servers::logs, () -> servers.endpoints().size() == 3);
      load.awaitProgress();
    }
    load.assertNothingLost(configMaps(servers.get(0)));
  }

  private static void assertRotationKeepsOut(Path release, Servers servers) {
    var rotated = rotateKey(servers.get(0));
    assertEquals(0, rotated.exit(), rotated::toString);
    var refused = servers.get(0).refusalOf(release, servers.initialCluster());
    assertTrue(refused.lines().anyMatch(line -> line.matches(".*(" + NEWER_DATA + ").*")), refused);
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  /** Fails unless the cluster is healthy. */
  private static String status(Server server) {
    var ran = server.administer(Program.keelson(), "status", "--wait=3m", "--timeout=1m");
    assertEquals(0, ran.exit(), ran::toString);
    return ran.out();
  }

  private static Ran rotateKey(Server server) {
    return server.administer(Program.keelson(), "certs", "rotate-service-account-key", "--timeout=3m");
  }

  /** With a list, which is a streamed response. The object exists already if a server stopped after creating it. */
  private static String createConfigMap(Server server, String name) throws IOException, InterruptedException {
    server.ask("GET", DEFAULT + "secrets", "");
    var created = server.ask("POST", DEFAULT + "configmaps", "{'metadata':{'name':'" + name + "'}}", 409);
    return (created.path("code").asInt() == 409 ? server.ask("GET", DEFAULT + "configmaps/" + name, "") : created)
        .at("/metadata/resourceVersion").asText();
  }

  private static Map<String, String> configMaps(Server server) throws IOException, InterruptedException {
    return server.ask("GET", DEFAULT + "configmaps", "").path("items").valueStream().collect(Collectors.toMap(
        item -> item.at("/metadata/name").asText(), item -> item.at("/metadata/resourceVersion").asText()));
  }
}
