package dev.keelson.agent.runtime.gc;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Chooses the stopped sandboxes that are no longer needed. */
final class DeadSandboxes {
  private DeadSandboxes() {}

  /**
   * Selects all stopped sandboxes but each pod's newest, which may still be being created.
   *
   * @param podUids the pods of this node; no stopped sandbox of another pod is kept
   */
  static List<KeptSandbox> superfluous(List<KeptSandbox> sandboxes, Set<String> podUids) {
    var seen = new HashSet<String>();
    var superfluous = new ArrayList<KeptSandbox>();
    for (var sandbox : sandboxes.stream().sorted(Comparator.comparing(KeptSandbox::createdAt).reversed()).toList()) {
      boolean newest = seen.add(sandbox.podUid());
      if (!sandbox.ready() && !(newest && podUids.contains(sandbox.podUid()))) {
        superfluous.add(sandbox);
      }
    }
    return superfluous;
  }
}
