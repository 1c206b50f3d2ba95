package dev.keelson.agent.cgroup;

import dev.keelson.base.file.Mount;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.pod.QosClass;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Removes the control groups of pods from every hierarchy, including those that only the container runtime uses. */
public final class CgroupRemoval {
  /** Retries a removal, because a cgroup stays busy briefly after its last process was killed. */
  private static final Wait WHILE_BUSY = Wait.atMost(Duration.ofSeconds(5)).every(Duration.ofMillis(50));

  private final List<Path> hierarchies;
  private final SliceUnits units;

  CgroupRemoval(List<Path> hierarchies, SliceUnits units) {
    this.hierarchies = hierarchies;
    this.units = units;
  }

  public static CgroupRemoval of(List<Mount> mounts) {
    return new CgroupRemoval(mounts.stream()
        .filter(mount -> mount.type().startsWith("cgroup") && mount.target().startsWith(CgroupMounts.DEFAULT_ROOT)
            && !mount.root().startsWith(CgroupMounts.FOREIGN_ROOT))
        .map(Mount::target).distinct().toList(), SliceUnits.SYSTEM);
  }

  /** Returns the processes of these pods only, because a kubelet's pods may be in the same tree. */
  public List<ProcessHandle> processes(Set<String> podUids) throws IOException {
    var pids = new ArrayList<Long>();
    for (var driver : CgroupDriver.values()) {
      for (var path : paths(driver, podUids)) {
        pids.addAll(pids(path));
      }
    }
    return pids.stream().distinct().filter(pid -> pid > 0).flatMap(pid -> ProcessHandle.of(pid).stream()).toList();
  }

  private List<String> paths(CgroupDriver driver, Set<String> podUids) {
    return Stream.of(QosClass.values()).flatMap(qosClass -> podUids.stream().map(uid -> driver.path(qosClass, uid)))
        .filter(path -> hierarchies.stream().anyMatch(root -> Files.exists(root.resolve(path)))).toList();
  }

  private List<Long> pids(String path) throws IOException {
    var pids = new ArrayList<Long>();
    for (var root : hierarchies) {
      pids.addAll(ControlFiles.processes(root.resolve(path)));
    }
    return pids;
  }

  /**
   * Removes the groups of these pods, whose processes must have exited, and then each tree in which nothing else runs.
   * Returns whether no tree of the agent is left.
   */
  public boolean remove(Set<String> podUids) throws IOException, InterruptedException {
    boolean removed = true;
    for (var driver : CgroupDriver.values()) {
      removed &= remove(driver, podUids);
    }
    return removed;
  }

  /** Removes the tree that another driver has left, unless something runs in it. */
  public void removeAllBut(CgroupDriver kept) throws IOException, InterruptedException {
    for (var driver : CgroupDriver.values()) {
      if (driver != kept) {
        remove(driver, Set.of());
      }
    }
  }

  private boolean remove(CgroupDriver driver, Set<String> podUids) throws IOException, InterruptedException {
    boolean slices = driver == CgroupDriver.SYSTEMD;
    if (slices && !units.isInstalled()) {
      return true;
    }
    if (!pids(driver.top()).isEmpty()) {
      for (var path : paths(driver, podUids)) {
        if (slices) {
          units.stop(Slices.unit(path));
        }
        removeEverywhere(path);
      }
      if (!pids(driver.top()).isEmpty()) {
        return false;
      }
    }
    if (slices) {
      units.uninstall();
    }
    return removeEverywhere(driver.top());
  }

  private boolean removeEverywhere(String path) throws IOException, InterruptedException {
    boolean removed = true;
    for (var root : hierarchies) {
      removed &= WHILE_BUSY.until(() -> tryRemove(root.resolve(path)));
    }
    return removed;
  }

  private static boolean tryRemove(Path group) throws IOException {
    try {
      ControlFiles.remove(group);
      return true;
    } catch (FileSystemException busy) {
      return false;
    }
  }
}
