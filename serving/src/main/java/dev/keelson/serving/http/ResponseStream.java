package dev.keelson.serving.http;

/** A response that is sent in chunks, each as soon as it is written. Thread-safe. */
public interface ResponseStream {
  /**
   * Sends a chunk, and takes ownership of the array. Does nothing after a disconnect or the end of the response.
   *
   * @param sent runs on the event loop when the chunk has been written to the socket. Wait for it before the next
   *     write, so that a slow client does not fill the memory.
   */
  void write(byte[] chunk, Runnable sent);

  void end();

  /** Aborts the response, so that the client sees that it is incomplete. */
  void abort();

  /** Runs {@code disconnected} on the event loop if the client disconnects before the end, or already has. */
  void onDisconnect(Runnable disconnected);
}
