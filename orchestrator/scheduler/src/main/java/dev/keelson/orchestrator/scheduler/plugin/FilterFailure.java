package dev.keelson.orchestrator.scheduler.plugin;

import java.util.List;

/**
 * Why a node cannot run a pod. The reasons are shown to users.
 *
 * @param unresolvable no pod that goes from the node would change that
 * @param temporary it ends when the node has cleaned up after pods that are gone
 */
public record FilterFailure(List<String> reasons, boolean unresolvable, boolean temporary) {
  public FilterFailure {
    reasons = List.copyOf(reasons);
  }

  public FilterFailure(List<String> reasons, boolean unresolvable) {
    this(reasons, unresolvable, false);
  }

  public static FilterFailure temporary(String reason) {
    return new FilterFailure(List.of(reason), true, true);
  }

  public static FilterFailure passing(String reason) {
    return new FilterFailure(List.of(reason), false);
  }

  public static FilterFailure unresolvable(String reason) {
    return new FilterFailure(List.of(reason), true);
  }
}
