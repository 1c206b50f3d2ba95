package dev.keelson.agent.pod.spec;

import dev.keelson.orchestrator.types.core.v1.RestartPolicy;

/** The kind of a container in its pod. */
public enum ContainerRole {
  /** Runs to completion before the next one starts. */
  INIT,
  /** An init container that keeps running. The next one waits for its start, and it stops after the main ones. */
  SIDECAR,
  MAIN,
  /** A container for debugging, which was added later. It runs once, and the pod does not depend on it. */
  EPHEMERAL;

  boolean shouldRestart(int exitCode, RestartPolicy policy) {
    return switch (this) {
      case SIDECAR -> true;
      case EPHEMERAL -> false;
      case INIT -> exitCode != 0 && policy != RestartPolicy.NEVER;
      case MAIN -> switch (policy) {
        case ALWAYS, UNSET, UNRECOGNIZED -> true;
        case ON_FAILURE -> exitCode != 0;
        case NEVER -> false;
      };
    };
  }
}
