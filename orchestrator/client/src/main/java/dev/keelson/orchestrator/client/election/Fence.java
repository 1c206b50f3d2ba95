package dev.keelson.orchestrator.client.election;

import dev.keelson.orchestrator.client.ApiClient;

/**
 * A fencing token in the store. A leader's writes are committed only while the token is the one that it has claimed, so
 * a former leader can change nothing, whatever it believes. Used by the election's thread; calls may block, and throw
 * as those of {@link ApiClient}.
 */
public interface Fence {
  /** The current token. */
  long read();

  /** Replaces the token with a new one of this process, unless it has changed since it was read. */
  boolean claim(long read);

  /** Whether a write was rejected because the token that was claimed last has been replaced. */
  boolean isLost();

  /** A client whose writes depend on the token that was claimed last. A later claim does not revive it. */
  ApiClient guard(ApiClient client);
}
