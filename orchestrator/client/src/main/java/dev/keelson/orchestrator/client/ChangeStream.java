package dev.keelson.orchestrator.client;

import java.util.Optional;

/** A watch. One thread reads; any thread may close it. */
public interface ChangeStream extends AutoCloseable {
  /**
   * Waits for the next change; empty if the watch was closed by the server or the caller.
   *
   * @throws dev.keelson.orchestrator.status.Refusal if the watch cannot continue (410: list again)
   * @throws Unreachable if the connection broke
   */
  Optional<ChangeEvent> next();

  @Override
  void close();
}
