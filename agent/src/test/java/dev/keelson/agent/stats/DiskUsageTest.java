package dev.keelson.agent.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.linux.Footprint;
import dev.keelson.agent.linux.OddTrees;
import dev.keelson.agent.runtime.gc.FakeRuntimeContents;
import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskUsageTest {
  @TempDir
  private Path directory;

  @Test
  void logs_of_a_container_count_once_and_each_of_its_layers() throws IOException {
    var log = directory.resolve("0.log");
    Files.writeString(log, "12345");
    var containers = List.of(FakeRuntimeContents.container("a", false, 1, log),
        FakeRuntimeContents.container("b", true, 2, log));
    assertEquals(Map.of("c", new Footprint(115, 4)),
        DiskUsage.written(containers, Map.of("a", new Footprint(10, 1), "b", new Footprint(100, 2))));
  }

  @Test
  void layers_and_sandbox_files_are_found_by_containerds_mounts() throws IOException {
    var layer = Files.createDirectories(directory.resolve("io.containerd.snapshotter.v1.overlayfs/snapshots/7/fs"));
    var sandbox = Files.createDirectories(directory.resolve("io.containerd.grpc.v1.cri/sandboxes/a1"));
    OddTrees.fill(layer.resolve("file"), 1 << 20);
    OddTrees.fill(sandbox.resolve("resolv.conf"), 2 << 20);
    var files = new ContainerdFiles(List.of(new Mount(Path.of("/"), Path.of("/run/task/k8s.io/a1/rootfs"), "overlay",
        "rw,lowerdir=/l,upperdir=" + layer + ",workdir=/w")));
    assertEquals(1, files.layer("a1").bytes() >> 20);
    assertEquals(2, files.sandbox("a1").bytes() >> 20);
    assertEquals(Footprint.NONE, files.layer("other"));
  }
}
