package dev.keelson.orchestrator.client.election;

import dev.keelson.orchestrator.client.ApiClient;

/**
 * A fencing token in the store. A leader's writes are committed only while the token is the one that it has claimed, so
 * a former leader can change nothing. Used by the election's thread; calls may block, and throw as those of
 * {@link ApiClient}.
 */
public interface Fence {
  long read();

  /** Replaces the token with a new one of this process, unless it has changed since it was read. */
  boolean claim(long read);

  /** Whether a write was rejected because the token that was claimed last has been replaced. */
  boolean isLost();

  /** Returns a client whose writes require the token claimed last. A later claim does not make it valid again. */
  ApiClient guard(ApiClient client);
}
