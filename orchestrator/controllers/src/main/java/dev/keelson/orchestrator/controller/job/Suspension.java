package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.types.batch.v1.JobStatus;
import java.time.Instant;
import java.util.Optional;

/** A suspended or resumed job, with the reason and message of its event. */
enum Suspension {
  SUSPENDED("Suspended", "Job suspended", "True"), RESUMED("Resumed", "Job resumed", "False");

  private final String reason;
  private final String message;
  private final String status;

  Suspension(String reason, String message, String status) {
    this.reason = reason;
    this.message = message;
    this.status = status;
  }

  String reason() {
    return reason;
  }

  String message() {
    return message;
  }

  /** Updates the status if it differs. A suspended job has no start time, so its deadline restarts on resume. */
  static Optional<Suspension> write(JobStatus status, boolean suspended, Instant now) {
    if (status.isTrue(Jobs.SUSPENDED) == suspended) {
      return Optional.empty();
    }
    var change = suspended ? SUSPENDED : RESUMED;
    Conditions.put(status, new Condition(Jobs.SUSPENDED, change.status, "Job" + change.reason, change.message), now)
        .setLastProbeTime(now);
    if (suspended) {
      status.removeStartTime();
    } else {
      status.setStartTime(now);
    }
    return Optional.of(change);
  }
}
