package dev.keelson.orchestrator.scheduler;

import java.time.Duration;

/** The limits of the live scheduler. */
final class Limits {
  /**
   * The limit on concurrent API requests; the server handles only a few dozen at a time. The scheduling thread blocks
   * at this limit, so that decisions do not run far ahead of bindings.
   */
  static final int REQUESTS_MAX = 48;

  /** The wait for running requests at shutdown. Another process may lead after 5 s (15 s lease less 10 s deadline). */
  static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(4);

  /** The longest time for which the idle scheduling thread sleeps. */
  static final Duration IDLE_MAX = Duration.ofSeconds(30);

  /** Requests for an explanation that wait while another one is computed. */
  static final int EXPLANATIONS_WAITING_MAX = 16;
  /** How long such a request waits for its turn, and then for the informers. */
  static final Duration EXPLANATION_TIMEOUT = Duration.ofSeconds(10);
  /** How long the informers stay open after an explanation, so that a view that refreshes does not list all pods. */
  static final Duration EXPLANATION_LINGER = Duration.ofSeconds(30);

  private Limits() {}
}
