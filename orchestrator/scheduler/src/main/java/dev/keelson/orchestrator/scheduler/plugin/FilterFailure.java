package dev.keelson.orchestrator.scheduler.plugin;

import java.util.List;

/**
 * Why a node cannot run a pod. The reasons are shown to users.
 *
 * @param unresolvable whether preemption cannot help
 * @param temporary whether the failure ends once the node has cleaned up after deleted pods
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

  public static FilterFailure resolvable(String reason) {
    return new FilterFailure(List.of(reason), false);
  }

  public static FilterFailure unresolvable(String reason) {
    return new FilterFailure(List.of(reason), true);
  }
}
