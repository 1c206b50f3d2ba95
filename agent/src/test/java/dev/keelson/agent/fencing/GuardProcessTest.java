package dev.keelson.agent.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.agent.linux.BootClock;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.base.file.SearchPath;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The real guard and real processes. Plain files stand in for the cgroups and the watchdog. */
@Timeout(120)
final class GuardProcessTest {
  private static final int KILLED = 128 + 9;
  private static final long NEVER = Long.MAX_VALUE;

  @TempDir
  private static Path programs;

  @TempDir
  private Path directory;

  private final List<Member> members = new ArrayList<>();

  /** A process, and the file that lists it. */
  private record Member(Process process, Path file) {
    void awaitKilled() throws Exception {
      assertEquals(KILLED, process.waitFor());
      Files.delete(file);
    }

    void assertWasSpared() throws Exception {
      Files.delete(file);
      process.getOutputStream().close();
      assertEquals(0, process.waitFor());
    }
  }

  @BeforeAll
  static void compile() throws Exception {
    assumeTrue(SearchPath.find("cc", System.getenv().getOrDefault("PATH", "")).isPresent(), "needs a C compiler");
    Tools.HOST.run("cc", "-o", programs + "/keelson-guard", "src/main/c/guard.c");
    Tools.HOST.run("cc", "-o", Files.createDirectory(programs.resolve("mock")) + "/keelson-guard",
        "src/main/c/guard.c", "src/test/c/watchdog.c");
  }

  @AfterEach
  void stop() {
    GuardProcess.find(directory).forEach(ProcessHandle::destroyForcibly);
    members.forEach(member -> member.process().destroyForcibly());
  }

  private GuardProcess guard() {
    return new GuardProcess(programs.resolve("keelson-guard"), directory, Optional.empty());
  }

  private GuardProcess guard(String program, Path watchdog, boolean required) {
    return new GuardProcess(programs.resolve(program), directory, Optional.of(new WatchdogDevice(watchdog, required)));
  }

  private Path pod(int number) {
    return directory.resolve("pod" + number);
  }

  private Member startIn(Path pod) throws IOException {
    var process = Tools.HOST.start("cat");
    var file = Files.createDirectories(pod.resolve("container/nested")).resolve("cgroup.procs");
    members.add(new Member(process, Files.writeString(file, process.pid() + "\n")));
    return members.getLast();
  }

  private ProcessHandle running() {
    return GuardProcess.find(directory).getFirst();
  }

  @Test
  void a_pod_is_killed_at_its_deadline_and_so_is_a_late_start() throws Exception {
    var expiring = startIn(pod(1));
    var other = startIn(pod(2));
    long deadline = BootClock.nanos() / 1_000_000 * 1_000_000 + 500_000_000;
    assertTrue(guard().setDeadlines(Map.of(pod(1), deadline, pod(2), NEVER)));

    try (var stalled = SocketChannel.open(UnixDomainSocketAddress.of(directory.resolve("guard.sock")))) {
      stalled.write(ByteBuffer.wrap(new byte[] {'1'}));
      expiring.awaitKilled();
      assertTrue(BootClock.nanos() >= deadline, "killed before its deadline");
      startIn(pod(1)).awaitKilled();
    }
    other.assertWasSpared();
  }

  /** No test can suspend the machine. */
  @Test
  void the_guard_waits_on_the_clock_that_runs_during_a_suspend() throws Exception {
    assertTrue(guard().setDeadlines(Map.of(pod(1), NEVER)));
    assertEquals("clockid: 7\n", Tools.HOST.run("grep", "-rh", "clockid", "/proc/" + running().pid() + "/fdinfo"));
  }

  @Test
  void a_killed_pod_is_thawed_so_that_it_can_exit() throws Exception {
    var pod = directory.resolve("memory/pod1");
    var state = Files.createFile(Files.createDirectories(directory.resolve("freezer/pod1")).resolve("freezer.state"));
    var member = startIn(pod);
    assertTrue(guard().setDeadlines(Map.of(pod, 0L)));
    member.awaitKilled();
    startIn(pod).awaitKilled(); // the first round is over
    assertEquals("THAWED", Files.readString(state));
  }

  @Test
  void a_new_agent_finds_the_guard_and_shortens_no_deadline() throws Exception {
    guard().setDeadlines(Map.of(pod(1), NEVER));
    var kept = startIn(pod(1));
    assertFalse(guard().setDeadlines(Map.of(pod(1), 0L, pod(2), 0L)));
    startIn(pod(2)).awaitKilled();
    startIn(pod(2)).awaitKilled();
    kept.assertWasSpared();
  }

  @Test
  void a_terminated_guard_kills_its_pods_and_is_replaced() throws Exception {
    guard().setDeadlines(Map.of(pod(1), NEVER));
    var first = running();
    var member = startIn(pod(1));
    GuardProcess.terminate(directory);
    member.awaitKilled();
    first.onExit().get();
    assertTrue(guard().setDeadlines(Map.of(pod(1), NEVER)));
  }

  @Test
  void other_cgroups_are_refused() {
    var refused = assertThrows(IOException.class, () -> guard()
        .setDeadlines(Map.of(directory.resolve("kubepods"), 0L)));
    assertEquals("the guard did not confirm the pods: [error not the cgroup of a pod]", refused.getMessage());
  }

  @Test
  void the_watchdog_is_fed_unless_a_process_survives_and_is_stopped_with_the_last_pod() throws Exception {
    var device = Files.createFile(directory.resolve("device"));
    var guard = guard("mock/keelson-guard", device, true);
    Files.writeString(Files.createDirectory(pod(2)).resolve("cgroup.procs"), "0\n");
    guard.setDeadlines(Map.of(pod(1), NEVER));
    guard.setDeadlines(Map.of(pod(2), 0L));
    var fed = Files.readString(device);
    assertTrue(fed.matches("[.]+"), fed);

    var process = running();
    guard.setDeadlines(Map.of(pod(2), 0L));
    guard.setDeadlines(Map.of());
    process.onExit().get();
    assertEquals(fed + "V", Files.readString(device));
  }

  @Test
  void the_watchdog_is_neither_started_nor_stopped_before_the_first_request() throws Exception {
    var device = Files.createFile(directory.resolve("device"));
    var process = Tools.HOST.start(programs + "/mock/keelson-guard", directory + "/guard.sock", device.toString(), "4");
    try (var output = process.inputReader()) {
      assertEquals("ready", output.readLine());
    }
    GuardProcess.terminate(directory);
    assertEquals(0, process.waitFor());
    assertEquals("", Files.readString(device));
  }

  @Test
  void an_unusable_watchdog_is_an_error_only_if_it_was_named() throws Exception {
    var file = Files.writeString(directory.resolve("file"), "data");
    assertTrue(guard("keelson-guard", file, false).setDeadlines(Map.of(pod(1), NEVER)));
    var refused =
        assertThrows(IOException.class, () -> guard("keelson-guard", file, true).setDeadlines(Map.of(pod(1), NEVER)));
    assertTrue(refused.toString().contains(file + " is not a watchdog device"), refused::toString);
    assertEquals("data", Files.readString(file));
  }
}
