package dev.keelson.raft;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Is called when replication cannot continue: the log cannot be written, or an entry cannot be applied. The process
 * must stop.
 */
@FunctionalInterface
public interface FaultHandler {
  /** Called from any thread; must not block. This member takes no further part. */
  void fault(String what, Throwable cause);

  /** The table of messages in docs/store/recovery.md has this text. */
  default void logUnwritable(Throwable cause) {
    fault("the log cannot be written", cause);
  }

  /** The first fault says what happened; those that follow from it would only hide it. */
  default FaultHandler once() {
    AtomicBoolean reported = new AtomicBoolean();
    return (what, cause) -> {
      if (reported.compareAndSet(false, true)) {
        fault(what, cause);
      }
    };
  }
}
