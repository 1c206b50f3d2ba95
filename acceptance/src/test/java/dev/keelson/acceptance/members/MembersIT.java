package dev.keelson.acceptance.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.cluster.Program;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One member becomes three and one again, with the data on all of them. */
@Tag("store")
final class MembersIT {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private static final String HEX = "####";

  /** What a second try hears when only the answer to the first got lost. */
  private static final Pattern DONE_BEFORE = Pattern.compile("Peer URLs already exists|member not found");

  /** So few entries between snapshots that a newcomer cannot live on the log alone. */
  private static final String FEW = "--snapshot-count=20";

  @Test
  void one_member_becomes_three_and_one_again() {
    try (var cluster = Cluster.start(Program.underTest(), 1, "--enable-v2", FEW)) {
      var first = cluster.member(0);
      write(first, 50);
      var second = cluster.newcomer();
      assertEquals("Added member named m2 with ID " + HEX + " to cluster",
          masked(CommandResult.v2(first, "member", "add", "m2", second.peerUrl()).good())
              .lines().findFirst().orElse(""));
      second.restart();
      write(second, 60);
      var third = cluster.newcomer();
      soon(cluster, () -> CommandResult.v3(second, "member", "add", "m3", "--peer-urls=" + third.peerUrl()));
      third.restart();
      write(third, 70);
      assertSame(cluster);
      cluster.members().forEach(Member::kill);
      cluster.members().forEach(Member::start);
      cluster.members().forEach(Member::awaitReady);
      assertSame(cluster);
      remove(cluster, third, first);
      write(first, 80);
      remove(cluster, first, second);
      write(second, 90);
      assertSame(cluster);
      second.kill();
      second.restart();
      write(second, 100);
      assertSame(cluster);
      assertEquals(1, CommandResult.v3(second, "member", "list").good().lines().count());
    }
  }

  /** So little was written that nothing but the list of members itself brings that list to disk. */
  @Test
  void two_of_three_go_on_when_all_were_killed_soon_after_the_cluster_had_grown() {
    try (var cluster = Cluster.start(Program.underTest(), 1)) {
      var first = cluster.member(0);
      for (int i = 0; i < 2; i++) {
        var newcomer = cluster.newcomer();
        soon(cluster, () ->
            CommandResult.v3(first, "member", "add", newcomer.name(), "--peer-urls=" + newcomer.peerUrl()));
        newcomer.restart();
      }
      CommandResult.v3(first, "put", "k", "v").good();
      cluster.members().forEach(Member::kill);
      cluster.forget(cluster.member(2));
      cluster.members().forEach(Member::start);
      cluster.members().forEach(Member::awaitReady);
      assertEquals("k\nv\n", CommandResult.v3(first, "get", "k").good());
    }
  }

  @Test
  void learners_that_were_promoted_carry_the_cluster_on() {
    try (var cluster = Cluster.start(Program.underTest(), 1)) {
      var first = cluster.member(0);
      for (int i = 0; i < 2; i++) {
        var learner = cluster.newcomer();
        soon(cluster, () -> CommandResult.v3(first, "member", "add", learner.name(), "--learner", "--peer-urls="
            + learner.peerUrl()));
        learner.start(); // it is ready for clients once it votes
        Await.until(learner.name() + " is promoted", LIMIT, cluster::logs,
            () -> CommandResult.v3(first, "member", "promote", id(first, learner)).exitCode() == 0);
        learner.awaitReady();
      }
      CommandResult.v3(first, "put", "k", "v").good();
      first.kill();
      cluster.forget(first);
      for (var left : cluster.members()) {
        Await.until("those that are left have a leader", LIMIT, cluster::logs,
            () -> CommandResult.v3(left, "get", "k").good().equals("k\nv\n"));
      }
    }
  }

  /** As in etcd 3.6: the new majority is there without the one that is down. 3.4 wants all members to be up. */
  @Test
  void one_of_four_is_down_while_a_fifth_is_added() {
    try (var cluster = Cluster.start(Program.ours(), 4)) {
      var first = cluster.member(0);
      var down = cluster.member(3);
      down.kill();
      var fifth = cluster.newcomer();
      soon(cluster, () -> CommandResult.v3(first, "member", "add", "m5", "--peer-urls=" + fifth.peerUrl()));
      fifth.restart();
      CommandResult.v3(fifth, "put", "k", "v").good();
      cluster.member(2).kill(); // three of five are a majority
      Await.until("three of five have a leader", LIMIT, cluster::logs,
          () -> CommandResult.v3(first, "get", "k").output().equals("k\nv\n"));
      var sixth = CommandResult.v3(first, "member", "add", "m6", "--peer-urls=http://127.0.0.1:1");
      assertTrue(sixth.output().contains("unhealthy cluster"), sixth::toString); // three of six are none
    }
  }

  /** The others have run since the first start: what they know of it, they have not read from their logs. */
  @Test
  void a_member_without_its_data_is_refused_by_those_that_remember_it() {
    try (var cluster = Cluster.start(Program.underTest(), 3)) {
      var replaced = cluster.member(2);
      CommandResult.v3(cluster.member(0), "put", "key", "value").good();
      replaced.kill();
      Cluster.delete(replaced.dataDirectory());
      replaced.start();
      int code = replaced.running().awaitExit(LIMIT);
      assertTrue(code != 0 && replaced.log().contains("has already been bootstrapped"), replaced::log);
    }
  }

  /** {@code number} keys in both stores. */
  private static void write(Member at, int number) {
    for (int i = 0; i < number; i += 10) {
      CommandResult.v3(at, "put", "/v3/" + number + "/" + i, "value").good();
      CommandResult.v2(at, "set", "/v2/" + number + "/" + i, "value").good();
    }
  }

  private static void remove(Cluster cluster, Member leaving, Member at) {
    var id = id(at, leaving);
    soon(cluster, () -> CommandResult.v3(at, "member", "remove", id));
    assertEquals(0, leaving.running().awaitExit(LIMIT), leaving::log);
    cluster.forget(leaving);
  }

  private static String id(Member at, Member of) {
    return CommandResult.v3(at, "member", "list").good().lines().filter(line -> line.contains(of.peerUrl()))
        .map(line -> line.split(",", 2)[0]).findFirst().orElseThrow();
  }

  /** A cluster refuses changes until all its members have been connected for five seconds. */
  private static void soon(Cluster cluster, Supplier<CommandResult> change) {
    var tries = new AtomicInteger();
    Await.until("the cluster can change", LIMIT, cluster::logs, () -> {
      var ran = change.get();
      if (tries.getAndIncrement() > 0 && DONE_BEFORE.matcher(ran.output()).find()) {
        return true;
      }
      assertTrue(ran.exitCode() == 0 || ran.output().contains("unhealthy cluster"), ran::toString);
      return ran.exitCode() == 0;
    });
  }

  private static void assertSame(Cluster cluster) {
    CommandResult.v3(cluster.member(0), "get", "/").good(); // what all have acknowledged is here from now on
    for (String[] read : new String[][] {
        {"3", "get", "--prefix", "/", "--consistency=s"}, {"3", "member", "list"}, {"2", "ls", "-r", "--sort", "/"}}) {
      var expected = CommandResult.of(read[0], cluster.member(0), tail(read)).good();
      for (var member : cluster.members()) {
        Await.until(member.name() + " has the same", LIMIT, cluster::logs,
            () -> expected.equals(CommandResult.of(read[0], member, tail(read)).good()));
      }
    }
  }

  private static String[] tail(String[] words) {
    return Arrays.copyOfRange(words, 1, words.length);
  }

  private static String masked(String output) {
    return output.replaceAll("\\b[0-9a-f]{14,16}\\b", HEX);
  }
}
