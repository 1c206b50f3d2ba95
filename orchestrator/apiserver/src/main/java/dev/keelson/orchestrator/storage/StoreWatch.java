package dev.keelson.orchestrator.storage;

import java.time.Duration;
import java.util.Optional;

/** A watch whose events are pulled by its reader. One thread reads; any thread may request progress and close it. */
public interface StoreWatch extends AutoCloseable {
  /** Returns the next change, or empty after {@code timeout}. */
  Optional<StoreChange> next(Duration timeout) throws InterruptedException;

  /** Requests a {@link StoreChange.Progress}. A watch that is behind may get none, so repeat the request. */
  void requestProgress();

  /** Closes the watch; the reader gets {@link StoreChange.Broken}. */
  @Override
  void close();
}
