package dev.keelson.orchestrator.replication;

import dev.keelson.orchestrator.volume.data.Replicas;
import java.util.Optional;

/**
 * A node's next step.
 *
 * @param write the action may begin only after this record has replaced the one that the step was planned from
 * @param problem why the copy cannot work; empty if it can
 */
public record Step(Optional<Replicas> write, Action action, String problem) {
  public static final Step NONE = of(Action.NONE);

  static Step of(Action action) {
    return new Step(Optional.empty(), action, "");
  }

  static Step of(Replicas write) {
    return of(write, Action.NONE);
  }

  static Step of(Replicas write, Action action) {
    return new Step(Optional.of(write), action, "");
  }

  static Step stuck(String problem) {
    return new Step(Optional.empty(), Action.NONE, problem);
  }

  public boolean isIdle() {
    return write.isEmpty() && action == Action.NONE;
  }
}
