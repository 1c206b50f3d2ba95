package dev.keelson.agent.runtime;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Makes sure that the preStop hook of a running container runs at most once. Thread-safe, because a failed postStart
 * hook stops its container from outside the loop.
 */
final class PreStopHook {
  sealed interface State {}

  /** The container has not been asked to stop. */
  record Pending() implements State {}

  /** The hook was begun before the container's turn to stop. */
  record Early(CountDownLatch finished) implements State {}

  /** A task that stops the container runs the hook, or has run it. */
  record Claimed() implements State {}

  private final AtomicReference<State> state = new AtomicReference<>(new Pending());

  /** Returns the state before the call. If that is {@link Pending}, the caller must run the hook. */
  State claim() {
    return leavePending(new Claimed());
  }

  /** Whether the caller must run the hook, and then count {@code finished} down. */
  boolean claimEarly(CountDownLatch finished) {
    return leavePending(new Early(finished)) instanceof Pending;
  }

  private State leavePending(State next) {
    return state.getAndUpdate(before -> before instanceof Pending ? next : before);
  }
}
