package dev.keelson.orchestrator.operations.diagnosis.workload;

import java.time.Duration;

/** The grace periods during which a state counts as normal progress and is not reported. */
final class Grace {
  /** The wait for the other objects of a manifest to be created. */
  static final Duration APPLY = Duration.ofSeconds(5);
  /** The wait for a step that often succeeds at the next attempt. */
  static final Duration RETRY = Duration.ofSeconds(30);
  /** The wait for a terminating pod to release a resource; longer than the default termination grace period. */
  static final Duration RELEASE = Duration.ofSeconds(45);
  /** The wait before a delay without a known cause is reported. */
  static final Duration UNEXPLAINED = Duration.ofMinutes(2);
  static final Duration PULL = Duration.ofMinutes(5);
  /** How long an eviction or OOM kill is reported after the workload has recovered. */
  static final Duration AFTER_RECOVERY = Duration.ofHours(1);

  private Grace() {}
}
