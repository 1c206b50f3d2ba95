package dev.keelson.orchestrator.history;

import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.Trait;
import java.time.Duration;
import java.util.Set;

/**
 * What the history keeps.
 *
 * @param retention for how long; zero turns the history off
 * @param bytesMax of all entries together; zero turns the history off
 * @param included frequent changes that are recorded too
 */
public record HistorySettings(Duration retention, long bytesMax, Set<Churn> included) {
  /** Changes that are left out unless they are included. */
  public enum Churn {
    /** Updates of nothing but the status. */
    STATUS,
    /** Leases, and the annotation in which older programs keep theirs. */
    LEASES,
    EVENTS
  }

  public HistorySettings {
    included = Set.copyOf(included);
  }

  public boolean isOn() {
    return retention.isPositive() && bytesMax > 0;
  }

  /** Whether changes of this resource are recorded. */
  public boolean covers(Resource resource) {
    if (resource.has(Trait.HOUR)) {
      return included.contains(Churn.EVENTS);
    }
    boolean isLease = resource.plural().equals("leases") && resource.group().equals("coordination.k8s.io");
    return !isLease || included.contains(Churn.LEASES);
  }
}
