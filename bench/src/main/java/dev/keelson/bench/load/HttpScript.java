package dev.keelson.bench.load;

/** The requests of a client over HTTP/1.1. Only the connection's event loop calls it. */
public interface HttpScript {
  /** Returns the next request as raw bytes. */
  byte[] next();

  /** Whether the response to the last request is as expected. */
  boolean accepts(int status, int bodyBytes);

  /** Whether no request is left. Called once before each request. */
  default boolean done() {
    return false;
  }
}
