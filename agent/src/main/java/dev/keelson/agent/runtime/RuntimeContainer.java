package dev.keelson.agent.runtime;

import dev.keelson.agent.pod.spec.ContainerSpec;
import java.time.Instant;
import java.util.Optional;

/** The state of one of a pod's containers in the runtime. A container that was never created has no such state. */
sealed interface RuntimeContainer {
  /** The number of the newest attempt that has a log; the log file is named after it. */
  int attempt();

  /** A container whose process runs, as far as the agent knows. */
  sealed interface Active extends RuntimeContainer {
    ContainerSpec spec();

    String id();

    PreStopHook preStop();
  }

  /**
   * A container whose postStart hook has not finished.
   *
   * @param killAt present once it has been asked to stop
   */
  record Starting(ContainerSpec spec, String id, int attempt, PreStopHook preStop, Optional<Instant> killAt)
      implements Active {
    Starting stoppedAt(Instant time) {
      return new Starting(spec, id, attempt, preStop, Optional.of(time));
    }
  }

  /** A started container, which is probed and checked for its exit. */
  record Running(ContainerSpec spec, String id, int attempt, PreStopHook preStop) implements Active {}

  /** A container of which only the log is left. */
  record Inactive(int attempt) implements RuntimeContainer {}
}
