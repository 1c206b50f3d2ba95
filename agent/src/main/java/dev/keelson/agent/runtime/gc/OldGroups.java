package dev.keelson.agent.runtime.gc;

import dev.keelson.agent.cgroup.PodCgroups;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * Removes control groups of deleted pods. Usually they are removed with the pod, but that fails while its last process
 * is still exiting. Used by one thread at a time.
 */
final class OldGroups {
  private final PodCgroups cgroups;
  private Set<String> abandoned = Set.of();

  OldGroups(PodCgroups cgroups) {
    this.cgroups = cgroups;
  }

  Set<String> podUids() throws IOException {
    return cgroups.podUids();
  }

  /**
   * Removes those that were of no pod the last time either: others may be about to go by themselves.
   *
   * @param found the pods that had a group before {@code known} was asked for
   * @param known the pods that are this node's
   */
  void remove(Set<String> found, Set<String> known) {
    var unknown = new HashSet<>(found);
    unknown.removeAll(known);
    Cleanup.each(unknown.stream().filter(abandoned::contains).toList(), "remove the cgroup of a pod", cgroups::remove);
    abandoned = unknown;
  }
}
