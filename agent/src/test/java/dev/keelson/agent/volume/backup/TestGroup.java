package dev.keelson.agent.volume.backup;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.agent.cgroup.Freezer;
import dev.keelson.agent.cgroup.PodCgroups;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A real cgroup of the test's own, with a shell script in it. */
record TestGroup(Path directory, Process process) implements Closeable {
  /** The hierarchies of either version in which this process may create a group that freezes. */
  static List<Path> hierarchies() {
    var found = Stream.of("/sys/fs/cgroup", "/sys/fs/cgroup/unified", "/sys/fs/cgroup/freezer").map(Path::of)
        .filter(root -> Files.isWritable(root.resolve("cgroup.procs"))).toList();
    assumeTrue(!found.isEmpty(), "needs permission to create cgroups");
    return found;
  }

  static TestGroup start(Path hierarchy, Path workingDirectory, String script) throws IOException {
    var directory = Files.createTempDirectory(hierarchy, "keelson-test-");
    var process = new ProcessBuilder("sh", "-c", script).directory(workingDirectory.toFile()).start();
    Files.writeString(directory.resolve("cgroup.procs"), Long.toString(process.pid()));
    return new TestGroup(directory, process);
  }

  Freezer freezer() {
    return Freezer.of(directory).orElseThrow();
  }

  @Override
  public void close() throws IOException {
    PodCgroups.kill(directory);
    process.onExit().join();
    Files.delete(directory);
  }
}
