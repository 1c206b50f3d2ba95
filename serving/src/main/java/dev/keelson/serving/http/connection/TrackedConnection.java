package dev.keelson.serving.http.connection;

import io.netty.channel.Channel;

/** A connection in the {@link ConnectionTracker}. Its event loop writes it, unless noted; any thread reads it. */
public final class TrackedConnection {
  private final ConnectionTracker connectionTracker;
  private final Channel channel;
  private boolean hasSentRequest;
  private volatile boolean active;
  private volatile boolean authenticated;
  private volatile long idleSinceNanos;

  public TrackedConnection(ConnectionTracker connectionTracker, Channel channel) {
    this.connectionTracker = connectionTracker;
    this.channel = channel;
  }

  /** Must be called for each request. */
  public void requestStarted() {
    active = true;
    if (!hasSentRequest) {
      hasSentRequest = true;
      connectionTracker.firstRequest(this);
    }
  }

  /** Records that all requests have their responses. */
  public void becameIdle() {
    idleSinceNanos = channel.eventLoop().ticker().nanoTime();
    active = false;
  }

  /** Marks the client as authenticated. Thread-safe. */
  public void authenticated() {
    authenticated = true;
  }

  /** Whether it can be closed without harm: its client will simply connect again. */
  boolean isClosable() {
    return !active && !authenticated;
  }

  long idleSinceNanos() {
    return idleSinceNanos;
  }

  public Channel channel() {
    return channel;
  }
}
