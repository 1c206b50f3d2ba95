package dev.keelson.agent.cgroup;

import dev.keelson.agent.linux.Mount;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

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
      for (var quality : QosClass.values()) {
        var parent = top.resolve(quality.directory());
        for (var name : ControlFiles.children(parent)) {
          if (name.startsWith(PodCgroups.POD) && podUids.contains(name.substring(PodCgroups.POD.length()))) {
            collect(parent.resolve(name), pids);
          }
        }
      }
    }
    return pids.stream().distinct().filter(pid -> pid > 0).flatMap(pid -> ProcessHandle.of(pid).stream()).toList();
  }

  private static void collect(Path group, List<Long> pids) throws IOException {
    pids.addAll(ControlFiles.processes(group));
    for (var child : ControlFiles.groups(group)) {
      collect(child, pids);
    }
  }

  /** Removes all groups that have no processes. Returns whether none is left. */
  public boolean remove() throws IOException, InterruptedException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      boolean gone = true;
      for (var top : tops) {
        gone &= remove(top);
      }
      if (gone) {
        return true;
      }
      Thread.sleep(PAUSE);
    }
    return false;
  }

  private static boolean remove(Path group) throws IOException {
    boolean gone = true;
    for (var child : ControlFiles.groups(group)) {
      gone &= remove(child);
    }
    try {
      if (gone) {
        ControlFiles.remove(group);
      }
      return gone;
    } catch (FileSystemException busy) {
      return false;
    }
  }
}
