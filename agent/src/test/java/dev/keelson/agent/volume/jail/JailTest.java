package dev.keelson.agent.volume.jail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.agent.linux.Privilege;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.base.file.SearchPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
final class JailTest {
  @TempDir
  private Path directory = Path.of("");

  private static void assumeJails() throws IOException {
    assumeTrue(Privilege.mounts() && SearchPath.find("bwrap", "/usr/bin").isPresent(), "needs root and bubblewrap");
  }

  private Process start(String script) throws Exception {
    assumeJails();
    var data = Files.createDirectory(directory.resolve("data"));
    Files.writeString(data.resolve("file"), "inside\n");
    Files.createSymbolicLink(data.resolve("link"), Files.writeString(directory.resolve("other"), "outside\n"));
    Tools.HOST.run("mknod", data.resolve("null").toString(), "c", "1", "3");
    return new Jail(directory)
        .start(List.of(new Bind(data, "/data", false)), Map.of("A", "given"), List.of("sh", "-c", script));
  }

  @Test
  void links_and_devices_lead_nowhere_and_sources_are_read_only() throws Exception {
    var jail = start("cd /data; cat file link; cat null && echo device; touch file && echo written; echo $A");
    assertEquals("inside\ngiven\n", new String(jail.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
  }

  @Test
  void a_kill_leaves_no_process() throws Exception {
    var jail = start("sleep 600 & echo; wait");
    assertEquals('\n', jail.getInputStream().read());
    var processes = jail.descendants().toList();
    assertEquals(3, processes.size());
    Jail.kill(jail);
    assertEquals(List.of(), processes.stream().filter(ProcessHandle::isAlive).toList());
  }

  @Test
  void the_kernel_kills_a_jail_before_any_pod() throws Exception {
    var jail = start("echo; read -r line");
    try {
      assertEquals('\n', jail.getInputStream().read());
      for (var process : jail.descendants().toList()) {
        assertEquals("1000\n", Files.readString(Path.of("/proc/" + process.pid() + "/oom_score_adj")));
      }
    } finally {
      Jail.kill(jail);
    }
  }

  /** The script stands in for AppArmor, which withholds capabilities by the path of the program. */
  @ParameterizedTest
  @CsvSource({"*/installed, 1", "*, 0"})
  void a_bubblewrap_without_capabilities_is_replaced_by_a_copy_if_that_helps(String confined, int owner)
      throws Exception {
    assumeJails();
    var installed = Files.writeString(directory.resolve("installed"), """
        #!/bin/bash
        [[ $0 != %s ]] || set -- "${@/CAP_CHOWN/CAP_KILL}"
        exec bwrap "$@"
        """.formatted(confined));
    Files.setPosixFilePermissions(installed, PosixFilePermissions.fromString("rwxr-xr-x"));
    var data = Files.createDirectory(directory.resolve("data"));
    var jail = new Jail(new Bubblewrap(() -> installed, directory))
        .start(List.of(new Bind(data, "/data", true)), Map.of(), List.of("sh", "-c", "chown 1 /data; echo ran"));
    assertEquals("ran\n", new String(jail.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    assertEquals(owner, Files.getAttribute(data, "unix:uid"));
    var copy = directory.resolve(".bwrap");
    assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(copy)));
  }

  @Test
  void a_missing_program_gets_a_remedy() {
    assertEquals("no-restic is not installed on this machine; install the package no-restic",
        assertThrows(IOException.class, () -> Jail.find("no-restic")).getMessage());
  }

  @Test
  void a_program_has_only_the_capabilities_for_copying() throws Exception {
    var jail = start("echo; read -r line");
    try {
      assertEquals('\n', jail.getInputStream().read());
      long shell = jail.children().flatMap(ProcessHandle::children).findFirst().orElseThrow().pid();
      var status = Files.readString(Path.of("/proc/" + shell + "/status"));
      assertTrue(status.contains("CapPrm:\t00000000882400db"), status);
    } finally {
      Jail.kill(jail);
    }
  }
}
