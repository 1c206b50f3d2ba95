package dev.keelson.raft.ratis;

import static dev.keelson.raft.ratis.TestCluster.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.raft.ReplicaSettings;
import dev.keelson.raft.disk.MemberDirectory;
import dev.keelson.raft.traffic.PeerTraffic;
import dev.keelson.raft.wire.NettyLoop;
import dev.keelson.raft.wire.PeerListener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * What survives a stop, and how a member that was away comes back. Most of it is waiting for elections, so a few
 * clusters run at once.
 */
@Execution(ExecutionMode.CONCURRENT)
final class RecoveryTest {
  private static final int SNAPSHOT_ENTRIES = 20;

  @TempDir
  Path directory;

  @Test
  void a_single_member_finds_everything_again_after_a_restart() throws Exception {
    try (TestCluster cluster = TestCluster.calm(1, directory)) {
      long id = cluster.leader().id();
      for (int i = 0; i < 30; i++) {
        put(cluster.leader(), "k", "v" + i);
      }
      List<?> before = cluster.leader().applier().commands();
      cluster.stop(id);
      cluster.start(id);
      cluster.leader();
      cluster.awaitSame(30);
      assertEquals(before, cluster.leader().applier().commands());
    }
  }

  @Test
  void a_member_that_was_away_catches_up_from_the_log() throws Exception {
    try (TestCluster cluster = TestCluster.calm(3, directory)) {
      long away = cluster.follower().id();
      cluster.stop(away);
      for (int i = 0; i < 20; i++) {
        put(cluster.leader(), "k", "v" + i);
      }
      cluster.start(away);
      cluster.awaitSame(20);
      assertEquals(0, cluster.member(away).replica().stats().checkpointsReceived());
    }
  }

  /** As after a full disk, which ends a member when it needs a new segment. A new term starts one too. */
  @Test
  void a_member_whose_log_ends_just_where_the_leaders_begins_catches_up() throws Exception {
    try (TestCluster cluster = TestCluster.calm(3, directory)) {
      cluster.putOnAll(cluster.leader(), "k", "v");
      long away = leaveBehindAtEndOfTerm(cluster);
      cluster.start(away);
      cluster.awaitSame(21);
    }
  }

  /** Ratis assumes at first that each follower's state has entry 0, and would send entry 1 without its predecessor. */
  @Test
  void a_member_that_has_only_entry_zero_catches_up_after_the_leader_has_purged_it() throws Exception {
    try (TestCluster cluster = TestCluster.calm(3, directory)) {
      Await.until("all members have applied entry 0",
          () -> cluster.all().stream().allMatch(member -> member.applier().applied().index() == 0));
      long away = leaveBehindAtEndOfTerm(cluster);
      // A power cut can leave only the log.
      Path own = directory.resolve(Long.toHexString(away));
      Files.deleteIfExists(own.resolve("state").resolve("state"));
      Files.delete(own.resolve("applied"));
      cluster.start(away);
      cluster.awaitSame(20);
    }
  }

  /** Stops a follower, and returns its id. The next leader gets 20 commands, and purges all that the follower has. */
  private static long leaveBehindAtEndOfTerm(TestCluster cluster) throws Exception {
    long away = cluster.follower().id();
    long last = cluster.leader().replica().status().commitIndex();
    cluster.stop(away);
    TestCluster.Running next = cluster.follower();
    cluster.leader().replica().transferLeadership(next.id(), TestCluster.PATIENCE).get();
    for (int i = 0; i < 20; i++) {
      put(next, "k", "v" + i);
    }
    Path log = RatisNode.storage(cluster.settings(next.id()));
    Await.until("the first term is purged", () -> {
      next.replica().trimLog();
      return Files.notExists(log.resolve("log_0-" + last));
    });
    assertTrue(Files.exists(log.resolve("log_inprogress_" + (last + 1))));
    return away;
  }

  /** If the log moved on while a checkpoint travels and clients write, the member would never catch up. */
  @Test
  void a_member_that_was_away_for_too_long_gets_one_checkpoint_and_goes_on_from_there() throws Exception {
    try (TestCluster cluster = TestCluster.calm(3, directory, SNAPSHOT_ENTRIES)) {
      TestCluster.Running leader = cluster.leader();
      long away = leaveBehind(cluster);
      var travels = new CompletableFuture<Void>();
      var arrives = new CompletableFuture<Void>();
      cluster.beforeInstall = () -> {
        travels.complete(null);
        arrives.join();
      };
      TestCluster.Running back = cluster.start(away);
      travels.get();
      fillSegments(leader);
      arrives.complete(null);
      Await.until("a checkpoint came", () -> back.replica().stats().checkpointsReceived() > 0);
      for (TestCluster.Running member : cluster.all()) {
        put(member, "k", "and on");
      }
      cluster.awaitSame(1);
      assertEquals(1, back.replica().stats().checkpointsReceived());
      assertTrue(Files.notExists(directory.resolve(Long.toHexString(away)).resolve("checkpoints").resolve("outgoing")));
    }
  }

  /** Ratis removes the old log some time after the checkpoint is in place, so a stop can come in between. */
  @Test
  void a_member_that_stopped_right_after_installing_a_checkpoint_catches_up() throws Exception {
    try (TestCluster cluster = TestCluster.calm(3, directory, SNAPSHOT_ENTRIES)) {
      cluster.putOnAll(cluster.leader(), "before", "1");
      long away = leaveBehind(cluster);
      Path oldSegment = Collections.max(segments(away), Comparator.comparingLong(RecoveryTest::firstIndex));
      byte[] oldEntries = Files.readAllBytes(oldSegment);
      TestCluster.Running back = cluster.start(away);
      Await.until("a checkpoint came", () -> back.replica().stats().checkpointsReceived() > 0);
      cluster.awaitSame(1);
      cluster.stop(away);

      for (Path segment : segments(away)) {
        Files.delete(segment);
      }
      Files.write(oldSegment, oldEntries);
      cluster.start(away);
      cluster.putOnAll(cluster.leader(), "after", "1");
    }
  }

  /** Stops a follower, writes until the others have purged what it lacks, and returns its id. */
  private long leaveBehind(TestCluster cluster) throws Exception {
    TestCluster.Running leader = cluster.leader();
    long away = cluster.follower().id();
    cluster.stop(away);
    fillSegments(leader);
    // The log is kept for who has answered a moment ago, and looked at again when more has come.
    for (TestCluster.Running member : cluster.all()) {
      Await.until("what is missing is gone", () -> {
        put(leader, "more", "v");
        return firstLogIndex(member.id()) > 0;
      });
    }
    return away;
  }

  @Test
  void the_log_keeps_no_more_than_what_the_state_has_not_flushed_and_one_stretch_before() throws Exception {
    try (TestCluster cluster = TestCluster.calm(1, directory, SNAPSHOT_ENTRIES)) {
      TestCluster.Running leader = cluster.leader();
      fillSegments(leader);
      Await.until("the first segments are gone", () -> firstLogIndex(leader.id()) > 0);
      long id = leader.id();
      int written = leader.applier().commands().size();
      cluster.stop(id);
      cluster.start(id);
      cluster.leader();
      cluster.awaitSame(written);
    }
  }

  @Test
  void another_clusters_directory_is_refused_by_name() throws Exception {
    long id;
    ReplicaSettings settings;
    try (TestCluster cluster = TestCluster.calm(1, directory)) {
      id = cluster.leader().id();
      settings = cluster.settings(id);
    }
    ReplicaSettings stranger = new ReplicaSettings(settings.directory(), settings.checkpoints(), 0xdead, id,
        settings.members(), settings.start(), settings.listen(), settings.heartbeat(), settings.electionTimeout(), 1, 1,
        true);
    IOException refused = assertThrows(IOException.class, () -> MemberDirectory.claim(stranger));
    String message = String.valueOf(refused.getMessage());
    assertTrue(message.contains("cluster c1") && message.contains("cluster dead"), message);
  }

  @Test
  void a_first_start_that_ended_while_it_claimed_its_directory_can_be_repeated() throws Exception {
    ReplicaSettings settings;
    try (TestCluster cluster = TestCluster.calm(1, directory)) {
      settings = cluster.settings(cluster.leader().id());
    }
    Path owner = settings.directory().resolve("member");
    Files.writeString(owner, "");
    MemberDirectory.claim(settings);
    assertEquals("cluster c1 member %x".formatted(settings.memberId()), Files.readString(owner).strip());
  }

  @Test
  void a_member_whose_disk_was_replaced_does_not_help_to_forget_a_write() throws Exception {
    try (TestCluster cluster = TestCluster.steady(3, directory)) {
      for (TestCluster.Running member : cluster.all()) {
        put(member, "here", Long.toHexString(member.id()));
      }
      cluster.awaitSame(3);
      long away = cluster.follower().id();
      cluster.stop(away);
      long witness = cluster.leader().id();
      put(cluster.leader(), "precious", "1");
      long replaced = cluster.follower().id();
      cluster.stop(witness);
      cluster.stop(replaced);
      wipe(replaced);
      cluster.start(away);
      cluster.start(replaced);
      Await.until("the member says that it has lost its data", () -> !cluster.faults.isEmpty());
      String sentence = String.valueOf(cluster.faults.remove().getCause());
      assertTrue(sentence.contains("member %x has already been bootstrapped".formatted(replaced)), sentence);
      cluster.stop(replaced);
      cluster.start(witness);
      cluster.leader();
      cluster.awaitSame(4);
    }
  }

  @Test
  void a_member_that_never_took_part_may_come_late() throws Exception {
    try (TestCluster cluster = TestCluster.calm(3, directory)) {
      long late = cluster.follower().id();
      cluster.stop(late);
      wipe(late);
      put(cluster.leader(), "k", "v");
      cluster.start(late);
      cluster.awaitSame(1);
    }
  }

  @Test
  void a_torn_entry_is_forgotten_and_all_before_it_stays() throws Exception {
    try (TestCluster cluster = TestCluster.calm(1, directory)) {
      long id = cluster.leader().id();
      for (String value : List.of("a", "b", "c")) {
        put(cluster.leader(), "k", value.repeat(15_000));
      }
      cluster.stop(id);
      tear(id, (byte) 'c');
      cluster.start(id);
      cluster.leader();
      cluster.awaitSame(2);
      put(cluster.leader(), "k", "and on");
      cluster.awaitSame(3);
    }
  }

  @Test
  void members_with_other_limits_for_requests_share_a_log() throws Exception {
    try (TestCluster cluster = TestCluster.calm(3, directory)) {
      long generous = cluster.follower().id();
      cluster.stop(generous);
      cluster.requestBytesMax = 10 << 20;
      cluster.start(generous);
      cluster.leader();
      put(cluster.member(generous), "large", "v".repeat(9 << 20));
      cluster.awaitSame(1);
      cluster.stop(generous);
      cluster.requestBytesMax = 1 << 20;
      cluster.start(generous);
      cluster.awaitSame(1);
    }
  }

  @Test
  void the_last_member_goes_on_alone_with_all_that_it_has() throws Exception {
    try (TestCluster cluster = TestCluster.calm(3, directory)) {
      for (int i = 0; i < 20; i++) {
        put(cluster.leader(), "k", "v" + i);
      }
      TestCluster.Running last = cluster.leader();
      cluster.all().stream().filter(member -> member.id() != last.id()).forEach(member -> cluster.stop(member.id()));
      // Others could have confirmed it and be gone: nobody knows. The log has it.
      last.replica().propose(TestCluster.putCommand("k", "unconfirmed"), Duration.ofMillis(500))
          .handle((_, late) -> late).get();
      cluster.stop(last.id());
      for (ReplicaSettings.Start start : List.of(
          ReplicaSettings.Start.ALONE, ReplicaSettings.Start.ALONE, ReplicaSettings.Start.FOUNDS)) {
        put(cluster.start(last.id(), start), "k", start.name());
        cluster.stop(last.id());
      }
      TestCluster.Running again = cluster.start(last.id());
      cluster.awaitSame(24);
      assertEquals(TestCluster.putCommand("k", "unconfirmed"), again.applier().commands().get(20));
    }
  }

  @Test
  void who_starts_alone_does_not_follow_a_leader_that_the_others_still_have() throws Exception {
    try (TestCluster cluster = TestCluster.calm(3, directory)) {
      long forced = cluster.follower().id();
      cluster.stop(forced);
      put(cluster.leader(), "k", "missed"); // so the leader has something to send as soon as it is back
      TestCluster.Running alone = cluster.start(forced, ReplicaSettings.Start.ALONE);
      put(alone, "k", "alone");
      assertEquals(forced, alone.replica().status().leaderId());
    }
  }

  /** Ratis closes itself then, and tells nobody. */
  @Test
  void a_log_that_breaks_while_it_runs_ends_the_member() throws Exception {
    try (TestCluster cluster = TestCluster.steady(3, directory)) {
      long first = cluster.leader().id();
      fillSegments(cluster.leader());
      cluster.awaitSame(60);
      List<Long> all = cluster.all().stream().map(TestCluster.Running::id).toList();
      all.forEach(cluster::stop);
      Files.delete(directory.resolve(Long.toHexString(first)).resolve("applied")); // as a power cut may
      cluster.start(first); // has nothing to apply before others confirm it
      Path closed = segments(first).stream().filter(file -> !file.toString().contains("inprogress"))
          .min(Comparator.comparingLong(RecoveryTest::firstIndex)).orElseThrow();
      try (FileChannel file = FileChannel.open(closed, StandardOpenOption.WRITE)) {
        file.write(ByteBuffer.allocate(4_096), 2_000_000);
      }
      for (long id : all) {
        if (id != first) {
          cluster.start(id);
        }
      }
      Await.until("the member says that its log is broken", () -> !cluster.faults.isEmpty());
      cluster.stop(first);
      cluster.faults.clear();
    }
  }

  @Test
  void a_taken_port_is_one_clear_sentence() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        NettyLoop loop = NettyLoop.start("listener", _ -> {})) {
      InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), taken.getLocalPort());
      PeerListener peerListener = new PeerListener(loop, 1, 1, 1, PeerListener.Admission.ALL, new PeerTraffic(() -> 0));
      IOException refused = assertThrows(IOException.class, () -> peerListener.open(List.of(address)));
      String message = String.valueOf(refused.getMessage());
      assertTrue(message.contains(":" + taken.getLocalPort() + ": "), message);
    }
  }

  private void wipe(long id) throws IOException {
    try (Stream<Path> all = Files.walk(directory.resolve(Long.toHexString(id)))) {
      for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }

  /** The first page that holds nothing but {@code content} was never written. */
  private void tear(long id, byte content) throws IOException {
    Path file = segments(id).stream().filter(path -> path.toString().contains("inprogress")).findFirst().orElseThrow();
    byte[] bytes = Files.readAllBytes(file);
    for (int page = 0; page + 4_096 <= bytes.length; page += 4_096) {
      byte[] one = Arrays.copyOfRange(bytes, page, page + 4_096);
      byte[] expected = new byte[4_096];
      Arrays.fill(expected, content);
      if (Arrays.equals(one, expected)) {
        Arrays.fill(bytes, page, page + 4_096, (byte) 0);
        Files.write(file, bytes);
        return;
      }
    }
    throw new AssertionError("no page of " + (char) content + " in " + file);
  }

  /** Three segments of the log: whole ones are purged. */
  private static void fillSegments(TestCluster.Running leader) throws Exception {
    String large = "v".repeat(1 << 19);
    for (int i = 0; i < 60; i++) {
      put(leader, "large", large + i);
    }
  }

  private long firstLogIndex(long id) throws IOException {
    return segments(id).stream().mapToLong(RecoveryTest::firstIndex).min().orElse(0);
  }

  private static long firstIndex(Path segment) {
    return Long.parseLong(segment.getFileName().toString().replaceAll("log_(inprogress_)?(\\d+).*", "$2"));
  }

  private List<Path> segments(long id) throws IOException {
    Path groups = directory.resolve(Long.toHexString(id)).resolve("log").resolve("ratis");
    Path log;
    try (Stream<Path> only = Files.list(groups)) {
      log = only.filter(Files::isDirectory).findFirst().orElseThrow().resolve("current");
    }
    try (Stream<Path> files = Files.list(log)) { // not walk: it looks at files that may be gone by then
      return files.filter(file -> file.getFileName().toString().startsWith("log_")).toList();
    }
  }
}
