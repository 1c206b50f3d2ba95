package dev.keelson.acceptance.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * New members find each other in the v2 keys of another etcd. The real one does the same as ours, and each of them is
 * found in the keys of the other.
 */
@Tag("store")
final class DiscoveryServiceIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private final List<ServerProcess> started = new ArrayList<>();

  @TempDir private Path home = Path.of(".");

  static Stream<Program> programs() {
    return Stream.of(Program.underTest(), Program.reference()).distinct();
  }

  private static Program other(Program program) {
    return program.isReference() ? Program.ours() : Program.reference();
  }

  @AfterEach
  void stop() {
    started.stream().filter(ServerProcess::isAlive).forEach(ServerProcess::kill);
  }

  /** With a directory for so many members, or none if there are to be none. */
  private static Cluster registry(Program program, String token, String size) {
    var registry = Cluster.start(program, 1, "--enable-v2");
    if (!size.isEmpty()) {
      CommandResult.v2(registry.member(0), "set", "/discovery/" + token + "/_config/size", size).good();
    }
    return registry;
  }

  private static String url(Member registry, String token) {
    return registry.url("/v2/keys/discovery/" + token).toString();
  }

  private ServerProcess start(Program program, String name, String discovery, String... more) {
    return start(program, name, Ports.free(), Ports.free(), discovery, more);
  }

  private ServerProcess start(
      Program program, String name, int client, int peer, String discovery, String... more) {
    var words = new ArrayList<>(List.of(program.executable().toString(), "--name=" + name,
        "--data-dir=" + home.resolve(name + "-" + peer), "--listen-client-urls=http://127.0.0.1:" + client,
        "--advertise-client-urls=http://127.0.0.1:" + client, "--listen-peer-urls=http://127.0.0.1:" + peer,
        "--initial-advertise-peer-urls=http://127.0.0.1:" + peer, "--discovery=" + discovery,
        "--discovery-fallback=exit"));
    words.addAll(List.of(more));
    started.add(ServerProcess.start(words, program.environment(), home));
    return started.getLast();
  }

  private static void assertEnds(ServerProcess process, String why) {
    assertEquals(1, process.awaitExit(LIMIT), process::tail);
    assertTrue(process.tail().contains(why), process::tail);
  }

  @ParameterizedTest
  @MethodSource("programs")
  void three_members_form_a_cluster_and_a_fourth_is_one_too_many(Program program) {
    try (var registry = registry(other(program), "three", "3")) {
      var discovery = url(registry.member(0), "three");
      int client = Ports.free();
      int peer = Ports.free();
      var members = List.of(start(program, "a", client, peer, discovery), start(program, "b", discovery),
          start(program, "c", discovery));
      for (var member : members) {
        assertTrue(member.awaitReady(LIMIT), member::tail);
      }
      assertEquals(3, CommandResult.v3("127.0.0.1:" + client, "member", "list").good().lines()
          .filter(line -> line.contains("started")).count());
      assertEnds(start(program, "d", discovery), "discovery: cluster is full");
      // Once it has data, nobody is asked any more.
      members.getFirst().kill();
      registry.member(0).kill();
      var again = start(program, "a", client, peer, discovery);
      assertTrue(again.awaitReady(LIMIT), again::tail);
    }
  }

  @ParameterizedTest
  @MethodSource("programs")
  void a_directory_without_a_size_is_no_place_to_meet(Program program) {
    try (var registry = registry(other(program), "none", "")) {
      assertEnds(start(program, "a", url(registry.member(0), "none")), "failed to join discovery cluster");
      assertEnds(start(program, "a", url(registry.member(0), "")), "failed to join discovery cluster");
      CommandResult.v2(registry.member(0), "set", "/discovery/odd/_config/size", "many").good();
      assertEnds(start(program, "a", url(registry.member(0), "odd")), "discovery: size key is bad");
    }
  }

  @ParameterizedTest
  @MethodSource("programs")
  void each_member_registers_once_and_under_a_name_of_its_own(Program program) {
    try (var registry = registry(other(program), "two", "2")) {
      var discovery = url(registry.member(0), "two");
      int peer = Ports.free();
      var waiting = start(program, "a", Ports.free(), peer, discovery);
      var keys = "/discovery/two";
      Await.until("a is registered", LIMIT, waiting::tail,
          () -> CommandResult.v2(registry.member(0), "ls", keys).good().lines().count() == 1);
      waiting.kill();
      assertEnds(start(program, "a", Ports.free(), peer, discovery),
          program.isReference() ? "has previously registered" : "discovery: found duplicate id");
      assertEnds(start(program, "a", discovery),
          program.isReference() ? "member with duplicated name" : "discovery: found duplicate name");
    }
  }
}
