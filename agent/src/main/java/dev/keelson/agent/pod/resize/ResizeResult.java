package dev.keelson.agent.pod.resize;

import java.util.Optional;
import java.util.Set;

/**
 * The outcome of a {@link ResizePlan}.
 *
 * @param updated the containers that have the target size
 * @param error empty if the whole plan was carried out
 */
public record ResizeResult(Set<String> updated, Optional<String> error) {
  public ResizeResult {
    updated = Set.copyOf(updated);
  }
}
