package dev.keelson.acceptance.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.cluster.Program;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Faults must be faults, or surviving them proves nothing. */
@Tag("store")
final class MachinesIT {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final int PACKETS = 5;

  @Test
  void a_disk_without_power_keeps_what_was_forced_and_nothing_else() {
    Machines.assumePossible();
    try (var machines = Machines.start(1)) {
      var machine = machines.machine(0);
      var space = machine.space();
      var at = machine.disk().directory();
      space.run("cd %s; echo kept >a; sync a .; echo lost >>a; echo lost >b".formatted(at));
      machine.disk().forgetWhatWasNotForced();
      assertEquals("kept\n", space.run("cd %s; cat a; [ ! -s b ]".formatted(at)));
      machine.disk().fill();
      assertThrows(IllegalStateException.class, () -> space.run("echo more >%s/c".formatted(at)));
      machine.disk().makeRoom();
      machine.disk().fail();
      assertThrows(IllegalStateException.class, () -> space.run("echo more >%s/c".formatted(at)));
      machine.disk().repair();
      space.run("echo more >%s/c".formatted(at));
      machine.disk().replace();
      assertThrows(IllegalStateException.class, () -> space.run("cat %s/c".formatted(at)));
    }
  }

  @Test
  void a_link_is_cut_in_one_direction() {
    Machines.assumePossible();
    try (var machines = Machines.start(3)) {
      assertEquals(List.of(true, true, true), received(machines));
      machines.cut(List.of(new Link(0, 1)));
      assertEquals(List.of(false, true, true), received(machines));
      machines.lose(100);
      assertEquals(List.of(false, false, false), received(machines));
      machines.heal();
      machines.narrow(64);
      machines.heal();
      assertEquals(List.of(true, true, true), received(machines));
    }
  }

  @Test
  void a_member_that_runs_sees_its_clock_jump() {
    Machines.assumePossible();
    try (var machines = Machines.start(1);
        var cluster = Cluster.prepare(Program.ours(), List.of(machines.machine(0).place()));
        var http = HttpClient.newHttpClient()) {
      var member = cluster.member(0);
      member.restart();
      for (var by : List.of(Duration.ofDays(30), Duration.ofDays(-30), Duration.ZERO)) {
        machines.machine(0).clock().shift(by);
        Await.until("its clock is off by " + by, LIMIT, cluster::logs,
            () -> Duration.between(Instant.now().plus(by), timeOf(member, http)).abs().toHours() == 0);
      }
    }
  }

  /** To a second: the v2 API says when a node will expire. */
  private static Instant timeOf(Member member, HttpClient http) throws IOException, InterruptedException {
    var put = HttpRequest.newBuilder(member.url("/v2/keys/time?ttl=1")).PUT(BodyPublishers.noBody()).build();
    var answer = new ObjectMapper().readTree(http.send(put, BodyHandlers.ofString()).body());
    return Instant.parse(answer.path("node").path("expiration").asText());
  }

  /** Whether each hears the next one. */
  private static List<Boolean> received(Machines machines) {
    return List.of(isReceived(machines, 0, 1), isReceived(machines, 1, 2), isReceived(machines, 2, 0));
  }

  /** The kernel counts what arrives, and then, behind the filter, what nobody waits for. */
  private static boolean isReceived(Machines machines, int listener, int speaker) {
    var hearing = machines.machine(listener);
    long arrived = count(hearing, "Ip:", 3);
    long taken = count(hearing, "Udp:", 2);
    // More than one: what arrives may as well be from the host, which tells a new network about itself.
    Await.until("it arrives", LIMIT, () -> "", () -> {
      machines.machine(speaker).space().run("bash -c 'echo hello >/dev/udp/%s/9'".formatted(hearing.address()));
      return count(hearing, "Ip:", 3) >= arrived + PACKETS;
    });
    return count(hearing, "Udp:", 2) > taken;
  }

  private static long count(Machine machine, String protocol, int column) {
    var line = machine.space().run("grep ^%s /proc/net/snmp | tail -n 1".formatted(protocol));
    return Long.parseLong(line.strip().split(" ", -1)[column]);
  }
}
