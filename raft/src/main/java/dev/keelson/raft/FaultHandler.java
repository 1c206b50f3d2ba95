package dev.keelson.raft;

import java.util.concurrent.atomic.AtomicBoolean;

/** Handles a fatal failure to write the log or to apply an entry. The process must stop. */
@FunctionalInterface
public interface FaultHandler {
  /** Called from any thread; must not block. This member takes no further part. */
  void fault(String what, Throwable cause);

  /** Reports a failed write. The table of messages in docs/store/recovery.md quotes this text. */
  default void logUnwritable(Throwable cause) {
    fault("the log cannot be written", cause);
  }

  /** Returns a handler that reports only the first fault, because its consequences would hide the cause. */
  default FaultHandler once() {
    AtomicBoolean reported = new AtomicBoolean();
    return (what, cause) -> {
      if (reported.compareAndSet(false, true)) {
        fault(what, cause);
      }
    };
  }
}
