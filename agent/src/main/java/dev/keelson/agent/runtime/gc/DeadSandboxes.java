package dev.keelson.agent.runtime.gc;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Chooses the stopped sandboxes that are no longer needed. */
final class DeadSandboxes {
  private DeadSandboxes() {}

  /** Selects stopped sandboxes, but keeps the newest of each known pod, because its creation may be under way. */
  static List<SandboxInfo> removable(List<SandboxInfo> sandboxes, Set<String> podUids) {
    var seen = new HashSet<String>();
    var removable = new ArrayList<SandboxInfo>();
    for (var sandbox : sandboxes.stream().sorted(Comparator.comparing(SandboxInfo::createdAt).reversed()).toList()) {
      boolean newest = seen.add(sandbox.podUid());
      if (!sandbox.ready() && !(newest && podUids.contains(sandbox.podUid()))) {
        removable.add(sandbox);
      }
    }
    return removable;
  }
}
