package dev.keelson.serving.http;

/** Sends the response of a request. Exactly one of the methods that respond must be called, once, on any thread. */
public interface Replier {
  void reply(BufferedResponse response);

  /** Sends the head of a streamed response. A shutdown waits for the body if it is {@code finite}. */
  ResponseStream begin(BufferedResponse head, boolean finite);

  /** Runs {@code disconnected} if the client disconnects first. Call it before the response, on any thread. */
  void onDisconnect(Runnable disconnected);

  /** Marks the client as authenticated. Thread-safe and idempotent. */
  void authenticated();

  /** Whether the connection can become a tunnel. */
  boolean canUpgrade();

  /** Sends 101 Switching Protocols, and turns the connection into a tunnel. */
  Tunnel upgrade(BufferedResponse head);

  /** Sends 101 Switching Protocols, and turns the connection into a WebSocket. */
  WebSocket openWebSocket(BufferedResponse head);
}
