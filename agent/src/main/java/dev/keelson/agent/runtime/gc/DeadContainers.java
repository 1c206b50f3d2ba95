package dev.keelson.agent.runtime.gc;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Chooses the terminated containers that are no longer needed. */
final class DeadContainers {
  private DeadContainers() {}

  private record ContainerKey(String podUid, String name) {}

  /** Selects exited containers, but keeps the newest of each name in a known pod for {@code logs --previous}. */
  static List<ContainerInfo> removable(List<ContainerInfo> containers, Set<String> podUids) {
    var seen = new HashSet<ContainerKey>();
    var removable = new ArrayList<ContainerInfo>();
    containers.stream().filter(each -> !each.running())
        .sorted(Comparator.comparing(ContainerInfo::createdAt).reversed())
        .forEach(container -> {
          boolean newest = seen.add(new ContainerKey(container.podUid(), container.name()));
          if (!newest || !podUids.contains(container.podUid())) {
            removable.add(container);
          }
        });
    return removable;
  }
}
