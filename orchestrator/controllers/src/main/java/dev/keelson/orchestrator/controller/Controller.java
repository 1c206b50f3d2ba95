package dev.keelson.orchestrator.controller;

import dev.keelson.orchestrator.object.ObjectKey;
import java.time.Duration;
import java.util.Optional;

/**
 * Changes the cluster until it matches the objects of one kind. It may be called with any key at any time, also for a
 * deleted object, and may be stopped after any single action: the next call continues from the current state. A
 * {@link ControlLoop} calls {@link #reconcile} on several workers at once, and the listeners run on the informers'
 * threads.
 */
public interface Controller {
  /** Returns the name as in kube-controller-manager's {@code --controllers}, without "-controller". */
  String name();

  /** Registers the watches that enqueue keys. Called once, before the first {@link #reconcile}. */
  void watch(Sources sources);

  /**
   * Reconciles one object. A thrown exception counts as {@link Outcome.RetryWithBackoff}. Never called concurrently for
   * the same key.
   */
  Outcome reconcile(ObjectKey key);

  /**
   * Returns how long to wait for the initial state of the watched resources. Empty means without limit, for controllers
   * that must know all objects.
   */
  default Optional<Duration> syncTimeout() {
    return Optional.empty();
  }

  /** Returns how many keys are reconciled concurrently. */
  default int workers() {
    return 5; // as kube-controller-manager's usual --concurrent-*-syncs
  }
}
