package dev.keelson.agent.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.agent.linux.tool.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskProbeTest {
  @Test
  void it_returns_only_when_a_frozen_file_system_is_thawed(@TempDir Path directory) throws Exception {
    assumeTrue(Files.isWritable(Path.of("/dev/loop-control")), "loop devices need root");
    var data = Files.createDirectory(directory.resolve("data"));
    Tools.HOST.run("sh", "-ec", """
        cd "$0"; truncate -s 8M disk; mkfs.ext4 -q disk; mount -o loop disk data; mkdir data/pods
        echo uid >data/node-uid""", directory.toString());
    try {
      var probe = new DiskProbe(data);
      probe.run();
      Tools.HOST.run("fsfreeze", "--freeze", data.toString());
      var blocked = Thread.ofPlatform().start(probe);
      try {
        assertFalse(blocked.join(Duration.ofMillis(500)));
      } finally {
        Tools.HOST.run("fsfreeze", "--unfreeze", data.toString());
        blocked.join();
      }
    } finally {
      Tools.HOST.run("umount", "--lazy", data.toString());
    }
  }
}
