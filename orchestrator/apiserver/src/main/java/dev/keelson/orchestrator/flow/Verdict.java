package dev.keelson.orchestrator.flow;

import java.util.Locale;

/** How the wait of a request ends. */
public enum Verdict {
  ADMITTED,
  QUEUE_FULL,
  CONCURRENCY_LIMIT,
  TIME_OUT,
  CANCELLED;

  /** kube-apiserver's label for a rejection. */
  public String reason() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
