package dev.keelson.agent.runtime.gc;

import dev.keelson.agent.cgroup.PodCgroups;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * Removes the cgroups of deleted pods. Usually they are removed with the pod, but that fails while its last process is
 * still exiting. Guarded by the lock of {@link GarbageCollection}.
 */
final class OrphanCgroups {
  private final PodCgroups cgroups;
  private Set<String> abandoned = Set.of();

  OrphanCgroups(PodCgroups cgroups) {
    this.cgroups = cgroups;
  }

  Set<String> podUids() throws IOException {
    return cgroups.podUids();
  }

  /**
   * Removes the cgroups that had no pod in the previous call either; newer orphans may be about to disappear anyway.
   *
   * @param found the pods that had a cgroup before {@code known} was read
   * @param known the pods of this node
   */
  void remove(Set<String> found, Set<String> known) {
    var unknown = new HashSet<>(found);
    unknown.removeAll(known);
    Cleanup.each(unknown.stream().filter(abandoned::contains).toList(), "remove the cgroup of a pod", cgroups::remove);
    abandoned = unknown;
  }
}
