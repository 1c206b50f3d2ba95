package dev.keelson.orchestrator.operations.volume;

import java.time.Duration;

/** The result of a {@link TransferTask}. A transient API failure is thrown instead, and the step is repeated. */
sealed interface Outcome {
  Outcome DONE = new Done("");

  /** The result is the snapshot of a RESTORE, the path of a FLUSH, and otherwise empty. */
  record Done(String result) implements Outcome {}

  /** The progress may be empty. */
  record Pending(String progress) implements Outcome {}

  /** An agent has not responded for the time {@code lasting}, so its job may or may not be running. */
  record Silent(String node, String cause, Duration lasting) implements Outcome {}

  /** An agent or the API has refused the task. */
  record Refused(String cause) implements Outcome {}
}
