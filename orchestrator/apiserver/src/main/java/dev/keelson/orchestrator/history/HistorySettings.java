package dev.keelson.orchestrator.history;

import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.Trait;
import java.time.Duration;
import java.util.Set;

/**
 * The settings of the object history.
 *
 * @param retention how long entries are kept; zero turns the history off
 * @param bytesMax the size limit for all entries together; zero turns the history off
 * @param included the kinds of frequent changes that are recorded too
 */
public record HistorySettings(Duration retention, long bytesMax, Set<Churn> included) {
  /** Kinds of frequent changes, which are not recorded by default. */
  public enum Churn {
    /** Updates that change only the status. */
    STATUS,
    /** Leases, and the leader election annotation of older programs. */
    LEASES,
    EVENTS
  }

  public HistorySettings {
    included = Set.copyOf(included);
  }

  public boolean isOn() {
    return retention.isPositive() && bytesMax > 0;
  }

  public boolean covers(Resource resource) {
    if (resource.has(Trait.HOUR)) {
      return included.contains(Churn.EVENTS);
    }
    boolean isLease = resource.plural().equals("leases") && resource.group().equals("coordination.k8s.io");
    return !isLease || included.contains(Churn.LEASES);
  }
}
