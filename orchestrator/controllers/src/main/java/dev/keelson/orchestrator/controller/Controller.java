package dev.keelson.orchestrator.controller;

import dev.keelson.orchestrator.object.ObjectKey;
import java.time.Duration;
import java.util.Optional;

/**
 * Changes the cluster until it matches the objects of one kind. It may be called with any key at any time, also for a
 * deleted object, and may be stopped after any single action: the next call continues from the current state.
 */
public interface Controller {
  /** As in kube-controller-manager's {@code --controllers}, without "-controller". */
  String name();

  /** Says what wakes it. Called once, before the first {@link #reconcile}. */
  void watch(Sources sources);

  /**
   * Looks at one object and acts. A Refusal or Unreachable that leaves this is the outcome {@link
   * Outcome.RetryWithBackoff}. Never called for the same key by two threads.
   */
  Outcome reconcile(ObjectKey key);

  /**
   * How long to wait for the initial state of the watched resources. Empty means without limit, for controllers that
   * must know all objects.
   */
  default Optional<Duration> syncTimeout() {
    return Optional.empty();
  }

  /** How many keys it works on at a time. */
  default int workers() {
    return 5; // as kube-controller-manager's usual --concurrent-*-syncs
  }
}
