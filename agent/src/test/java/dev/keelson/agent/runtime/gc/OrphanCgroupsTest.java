package dev.keelson.agent.runtime.gc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.cgroup.Pods;
import dev.keelson.agent.linux.FakeLinux;
import dev.keelson.agent.linux.OddTrees;
import dev.keelson.agent.node.machine.MachinePaths;
import dev.keelson.agent.node.machine.ResourceMeter;
import dev.keelson.agent.plugin.PluginDirectories;
import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.agent.stats.DiskUsage;
import dev.keelson.agent.stats.NodeStatsProvider;
import dev.keelson.agent.stats.UsageHistory;
import dev.keelson.agent.volume.Volumes;
import dev.keelson.orchestrator.value.Quantity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups are directories, so plain ones will do. */
final class OrphanCgroupsTest {
  @TempDir
  private Path directory;

  private PodCgroups cgroups() throws IOException {
    var mounts = new StringBuilder();
    for (var controller : List.of("cpu", "memory", "pids")) {
      Files.createDirectories(directory.resolve(controller));
      mounts.append("50 40 0:30 / %s rw - cgroup cgroup rw,%s%n".formatted(directory.resolve(controller), controller));
    }
    Files.createDirectories(directory.resolve("proc/self"));
    mounts.append("60 40 8:1 /caf\u00e9 /pods/u1/volume-subpaths/v/c/0 rw - ext4 /dev/sda1 rw\n");
    Files.writeString(directory.resolve("proc/self/mountinfo"), mounts, StandardCharsets.ISO_8859_1);
    return PodCgroups.open(directory.resolve("proc"), Map.of("cpu", "1", "memory", "1Gi"), Quantity.ZERO, -1);
  }

  @Test
  void a_group_goes_when_it_was_without_a_pod_twice() throws IOException {
    var cgroups = cgroups();
    var groups = new OrphanCgroups(cgroups);
    for (var uid : List.of("kept", "gone", "late")) {
      Files.createDirectories(directory.resolve("memory/kubepods/besteffort/pod" + uid));
    }
    groups.remove(groups.podUids(), Set.of("kept", "late"));
    assertEquals(Set.of("kept", "gone", "late"), cgroups.podUids());
    groups.remove(groups.podUids(), Set.of("kept"));
    assertEquals(Set.of("kept", "late"), cgroups.podUids());
  }

  @Test
  void a_group_that_cannot_be_removed_keeps_no_other_and_names_are_bytes() throws IOException {
    var cgroups = cgroups();
    var groups = new OrphanCgroups(cgroups);
    var parent = directory.resolve("memory/kubepods/besteffort");
    Files.createFile(Files.createDirectory(parent.resolve("poda")).resolve("busy"));
    Files.createDirectory(OddTrees.named(Files.createDirectory(parent.resolve("podb")), "caf%E9"));
    groups.remove(groups.podUids(), Set.of());
    groups.remove(groups.podUids(), Set.of());
    assertEquals(Set.of("a"), cgroups.podUids());
  }

  @Test
  void a_group_that_cannot_be_read_leaves_the_statistics_of_the_others() throws IOException {
    var cgroups = cgroups();
    var pods = List.of(Pods.of("bad", "{}"), Pods.of("good", "{}"));
    for (var pod : pods) {
      cgroups.prepare(pod);
    }
    Files.createDirectory(directory.resolve("memory/kubepods/besteffort/podbad/memory.stat"));
    try (var volumes = Volumes.open(directory.resolve("pods"), new FakeApi(), "n1", 0, InstantSource.system(),
            new PluginDirectories(directory));
        var history = UsageHistory.start(cgroups::nodeUsage, InstantSource.system())) {
      var stats = new NodeStatsProvider(
          new NodeStatsProvider.NodeDescription("n1", directory.resolve("proc"), 1, 1, Instant.EPOCH),
          new ResourceMeter(MachinePaths.DEFAULT, new FakeLinux(), directory, directory), cgroups,
          new DiskUsage(volumes, new FakeRuntimeContents()), () -> pods, history, InstantSource.system());
      assertEquals(List.of("good"), FakeApi.json(stats.summary()).findValuesAsText("uid"));
    }
  }
}
