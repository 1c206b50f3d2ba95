package dev.keelson.agent.runtime.gc;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Chooses the terminated containers that are no longer needed. */
final class DeadContainers {
  private DeadContainers() {}

  private record Place(String podUid, String name) {}

  /** Selects exited containers, but keeps the newest of each name in a known pod for {@code logs --previous}. */
  static List<KeptContainer> superfluous(List<KeptContainer> containers, Set<String> podUids) {
    var seen = new HashSet<Place>();
    var superfluous = new ArrayList<KeptContainer>();
    containers.stream().filter(each -> !each.running())
        .sorted(Comparator.comparing(KeptContainer::createdAt).reversed())
        .forEach(container -> {
          boolean newest = seen.add(new Place(container.podUid(), container.name()));
          if (!newest || !podUids.contains(container.podUid())) {
            superfluous.add(container);
          }
        });
    return superfluous;
  }
}
