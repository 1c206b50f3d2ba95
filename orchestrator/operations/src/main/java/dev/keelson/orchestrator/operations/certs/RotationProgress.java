package dev.keelson.orchestrator.operations.certs;

import java.util.List;
import java.util.Optional;

/**
 * The progress of one step of a rotation.
 *
 * @param waitingFor such as "nodes a, b"; empty when the step is done
 * @param notes sentences for the operator
 */
public record RotationProgress(String waitingFor, List<String> notes) {
  private static final int NAMED_MAX = 5;

  public RotationProgress {
    notes = List.copyOf(notes);
  }

  /** Returns a progress that waits for these servers or nodes; empty if there are none. */
  static Optional<RotationProgress> waiting(String kind, List<String> names) {
    return names.isEmpty() ? Optional.empty() : Optional.of(new RotationProgress(listNames(kind, names), List.of()));
  }

  /** Such as "node a" or "nodes a, b". */
  static String listNames(String kind, List<String> names) {
    return kind + (names.size() == 1 ? " " : "s ") + String.join(", ", names.stream().limit(NAMED_MAX).toList())
        + (names.size() > NAMED_MAX ? " and " + (names.size() - NAMED_MAX) + " more" : "");
  }
}
