package dev.keelson.orchestrator.scheduler.place;

import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import java.util.List;

/**
 * Why a node was rejected, and by which filters.
 *
 * @param by usually one filter; several if each of them restricted the candidate nodes
 */
public record Rejection(List<Filter> by, FilterFailure objection) {
  public Rejection {
    by = List.copyOf(by);
  }
}
