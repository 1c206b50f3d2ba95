package dev.keelson.agent.cgroup;

import dev.keelson.agent.linux.Mount;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Removes the control groups of pods from every hierarchy, including those that only the container runtime uses.
 *
 * @param tops the group of all pods in each hierarchy
 */
public record CgroupRemoval(List<Path> tops) {
  /** A group is busy for a moment after its last process was killed. */
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final int ATTEMPTS = 100;

  public static CgroupRemoval of(List<Mount> mounts) {
    return new CgroupRemoval(mounts.stream()
        .filter(mount -> mount.type().startsWith("cgroup") && mount.target().startsWith(Mounts.USUAL)
            && !mount.root().startsWith(Mounts.FOREIGN))
        .map(mount -> mount.target().resolve(PodCgroups.TOP)).distinct().toList());
  }

  /** The processes of these pods. A kubelet uses the same groups for its own. */
  public List<ProcessHandle> processes(Set<String> podUids) throws IOException {
    var pids = new ArrayList<Long>();
    for (var top : tops) {
      for (var group : groups(top, podUids)) {
        pids.addAll(pids(group));
      }
    }
    return pids.stream().distinct().filter(pid -> pid > 0).flatMap(pid -> ProcessHandle.of(pid).stream()).toList();
  }

  private static List<Path> groups(Path top, Set<String> podUids) {
    return Stream.of(QosClass.values()).flatMap(quality -> podUids.stream()
        .map(uid -> top.resolve(quality.directory()).resolve(PodCgroups.POD + uid))).filter(Files::exists).toList();
  }

  private static List<Long> pids(Path group) throws IOException {
    var pids = new ArrayList<>(ControlFiles.processes(group));
    for (var child : ControlFiles.groups(group)) {
      pids.addAll(pids(child));
    }
    return pids;
  }

  /**
   * Removes the groups of these pods, whose processes must have exited, and then each tree in which nothing else runs.
   * Returns whether no tree is left.
   */
  public boolean remove(Set<String> podUids) throws IOException, InterruptedException {
    boolean gone = true;
    for (var top : tops) {
      for (var group : groups(top, podUids)) {
        gone &= remove(group);
      }
      gone &= pids(top).isEmpty() && remove(top);
    }
    return gone;
  }

  private static boolean remove(Path group) throws IOException, InterruptedException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        ControlFiles.remove(group);
        return true;
      } catch (FileSystemException busy) {
        Thread.sleep(PAUSE);
      }
    }
    return false;
  }
}
