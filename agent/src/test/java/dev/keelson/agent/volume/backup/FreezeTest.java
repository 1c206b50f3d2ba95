package dev.keelson.agent.volume.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.cgroup.PodCgroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With the kernel's freezers, in each version that the machine has. */
@Timeout(60)
final class FreezeTest {
  private static final Duration LONG = Duration.ofMinutes(5);

  @TempDir
  private Path directory;

  private interface Case {
    void run(TestGroup group, List<Path> cgroups) throws Exception;
  }

  private void endsThawed(Case body) throws Exception {
    for (var hierarchy : TestGroup.hierarchies()) {
      try (var group = TestGroup.start(hierarchy, directory, "exec cat")) {
        body.run(group, List.of(group.directory()));
        assertEquals(group.freezer().thawed(), Files.readString(group.freezer().control()).strip());
      }
    }
  }

  @Test
  void the_limit_ends_the_work() throws Exception {
    endsThawed((_, cgroups) -> BackupFixture.fails("--volume-pause-limit",
        () -> Freeze.during(cgroups, Duration.ofMillis(300), () -> new CountDownLatch(1).await())));
  }

  @Test
  void a_failure_of_the_work_is_passed_on() throws Exception {
    endsThawed((group, cgroups) -> BackupFixture.fails("frozen: true", () -> Freeze.during(cgroups, LONG, () -> {
      throw new IOException("frozen: " + group.freezer().isFrozen());
    })));
  }

  @Test
  void the_shell_thaws_when_the_agent_dies_and_when_it_is_terminated() throws Exception {
    for (boolean terminated : List.of(false, true)) {
      endsThawed((group, _) -> {
        var shell = Freeze.start(List.of(group.freezer()), LONG);
        Freeze.freeze(shell, List.of(group.freezer()));
        if (terminated) {
          shell.toHandle().destroy();
        } else {
          shell.getOutputStream().close();
        }
        assertEquals(terminated ? 1 : 0, shell.waitFor());
      });
    }
  }

  @Test
  void fencing_kills_a_frozen_pod_and_fails_the_pause() throws Exception {
    endsThawed((group, cgroups) -> BackupFixture.fails("another process", () -> Freeze.during(cgroups, LONG, () -> {
      PodCgroups.kill(group.directory());
      group.process().waitFor();
    })));
  }

  @Test
  void a_pod_that_gets_its_cgroup_meanwhile_fails_the_pause() {
    var cgroup = directory.resolve("memory/pod");
    BackupFixture.fails("a pod started", () -> Freeze.during(List.of(cgroup), LONG, () -> {
      Files.writeString(Files.createDirectories(cgroup).resolve("cgroup.procs"), "0");
      Files.createFile(Files.createDirectories(directory.resolve("freezer/pod")).resolve("freezer.state"));
    }));
  }
}
