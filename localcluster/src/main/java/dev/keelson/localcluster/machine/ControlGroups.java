package dev.keelson.localcluster.machine;

import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates and removes the cgroups of nodes, version 1 or 2. Every process of a node is in its group, however it was
 * started. The groups are at the top of their hierarchies, outside the login session, so systemd does not stop them
 * with the session.
 */
final class ControlGroups {
  private static final Path ROOT = Path.of("/sys/fs/cgroup");
  private static final Duration REMOVAL_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private ControlGroups() {}

  static boolean isUnified() {
    return Files.exists(ROOT.resolve("cgroup.procs"));
  }

  /** The directories of a group, one for each hierarchy. */
  static List<Path> directories(String group) {
    if (isUnified()) {
      return List.of(ROOT.resolve(group));
    }
    return Processes.readOrEmpty(Path.of("/proc/self/cgroup")).lines().map(line -> line.split(":", -1)[1])
        .map(controllers -> ROOT.resolve(controllers.isEmpty() ? "unified" : controllers.replace("name=", "")))
        .filter(hierarchy -> Files.exists(hierarchy.resolve("cgroup.procs")))
        .map(hierarchy -> hierarchy.resolve(group)).toList();
  }

  static void create(String group) {
    try {
      if (isUnified()) {
        Files.writeString(ROOT.resolve("cgroup.subtree_control"),
            Processes.readOrEmpty(ROOT.resolve("cgroup.controllers")).replaceAll("\\w+", "+$0"));
      }
      for (var directory : directories(group)) {
        Files.createDirectories(directory);
        // In version 1, a group takes no process while these are empty.
        for (var file : isUnified() ? List.<String>of() : List.of("cpuset.cpus", "cpuset.mems")) {
          if (Files.exists(directory.resolveSibling(file))) {
            Files.writeString(directory.resolve(file), Processes.readOrEmpty(directory.resolveSibling(file)));
          }
        }
      }
    } catch (IOException refused) {
      throw new UserError("cannot create the cgroup " + group + " (" + refused.getMessage()
          + "): nodes need a writable " + ROOT + "; with cgroup v2 in a container, the container's root cgroup must"
          + " have no processes",
          refused);
    }
  }

  /**
   * In version 2, a group that enables controllers for its children must have no process itself. The agent moves the
   * processes that it sees into a child group. This moves the node's parent process, which is outside its PID
   * namespace.
   */
  static void moveToChildGroup(String group, long pid) throws IOException {
    var child = Files.createDirectories(ROOT.resolve(group).resolve("system"));
    Files.writeString(child.resolve("cgroup.procs"), Long.toString(pid));
  }

  /** Kills what is still in a group, and removes it. */
  static void remove(String group) throws InterruptedException {
    var directories = directories(group);
    if (!Wait.atMost(REMOVAL_TIMEOUT).every(POLL_INTERVAL)
        .until(() -> directories.stream().allMatch(ControlGroups::tryRemove))) {
      throw new UserError("the cgroup " + group + " has processes that cannot be killed, which usually wait for a"
          + " disk or a network file system: run this command again when they have exited");
    }
  }

  private static boolean tryRemove(Path top) {
    try (var tree = Files.exists(top) ? Files.walk(top) : Stream.<Path>empty()) {
      var groups = tree.filter(Files::isDirectory).sorted(Comparator.reverseOrder()).toList();
      // Processes of other PID namespaces are listed as 0.
      groups.stream().flatMap(each -> Processes.readOrEmpty(each.resolve("cgroup.procs")).lines()).map(Long::parseLong)
          .filter(pid -> pid > 0).flatMap(pid -> ProcessHandle.of(pid).stream())
          .forEach(ProcessHandle::destroyForcibly);
      for (var each : groups) {
        Files.deleteIfExists(each);
      }
      return true;
    } catch (IOException | UncheckedIOException _) {
      return false;
    }
  }
}
