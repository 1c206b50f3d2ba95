package dev.keelson.serving.http;

/** Sends the response of a request. Exactly one of the methods that respond must be called, once, on any thread. */
public interface Replier {
  void reply(Answer answer);

  /** The answer's body follows. A shutdown waits for it if it is {@code finite}. */
  AnswerStream begin(Answer head, boolean finite);

  /** Runs {@code disconnected} when the client leaves before it is answered. Any thread, before the answer. */
  void onDisconnect(Runnable disconnected);

  /** The client is authenticated. Any thread; may be called repeatedly. */
  void authenticated();

  /** Whether the connection can become a tunnel. */
  boolean canUpgrade();

  /** 101 Switching Protocols, and no more HTTP. */
  Tunnel upgrade(Answer head);

  /** The same for a WebSocket. */
  WebSocket openWebSocket(Answer head);
}
