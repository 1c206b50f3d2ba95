package dev.keelson.agent.pod;

import java.time.Instant;
import java.util.Set;

/** The phases of a pod on its node. Only RecreatingSandbox and Restarting lead back to an earlier one. */
public sealed interface Stage {
  /** The sandbox is being created. */
  record Preparing() implements Stage {}

  /**
   * Its init containers run, one after another.
   *
   * @param found see {@link Signal.ContainersFound}
   */
  record Initializing(Set<String> found) implements Stage {
    Initializing() {
      this(Set.of());
    }
  }

  /** The init containers have completed, and the main containers may run. */
  record Initialized() implements Stage {}

  /** A rule restarts all containers: they are killed, and the init containers run again after {@code until}. */
  record Restarting(Instant until) implements Stage {}

  /** The sandbox was lost: containers are stopped, and killed at {@code killAt}; then the pod starts again. */
  record RecreatingSandbox(Instant killAt) implements Stage {}

  /**
   * Its node is shutting down: containers are stopped, and killed at {@code killAt}. The next agent starts them again.
   *
   * @param interrupted the names of the containers that had not finished
   */
  record Suspended(Instant killAt, Set<String> interrupted) implements Stage {}

  /** Running containers are stopped, sidecars last; remaining ones are killed at {@code killAt}. */
  record Stopping(Cause cause, Instant killAt) implements Stage {
    /** Changes the cause. The grace period may shrink, but never grows. */
    Stopping atLatest(Instant killAt, Cause cause) {
      return new Stopping(cause, killAt.isBefore(this.killAt) ? killAt : this.killAt);
    }
  }

  /**
   * Nothing runs any more.
   *
   * @param cleared whether its sandbox, volumes and cgroups are gone too
   */
  record Ended(Cause cause, boolean cleared) implements Stage {
    Ended(Cause cause) {
      this(cause, false);
    }
  }

  sealed interface Cause {
    record Finished() implements Cause {}

    record Deleted() implements Cause {}

    /** The node has terminated it, for this reason. */
    record FailedByNode(String reason, String message) implements Cause {
      static final FailedByNode DEADLINE = new FailedByNode(
          "DeadlineExceeded", "Pod was active on the node longer than the specified deadline");
      static final FailedByNode SHUTDOWN = new FailedByNode(
          "Terminated", "Pod was terminated in response to imminent node shutdown.");
    }
  }
}
