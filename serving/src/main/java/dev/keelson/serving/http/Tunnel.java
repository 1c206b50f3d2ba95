package dev.keelson.serving.http;

import java.io.InputStream;
import java.io.OutputStream;

/**
 * A connection after a protocol upgrade: bytes in both directions, for one reading and one writing thread. Both block,
 * so they must not be the event loop.
 */
public interface Tunnel extends AutoCloseable {
  /** What the client sends; reads no further ahead than one piece. It ends when the client has left. */
  InputStream input();

  /** To the client; a write returns when the socket has taken it, and fails when the client has left. */
  OutputStream output();

  /**
   * Ends both directions without waiting. The client still receives everything that was written, however slowly it
   * reads and whatever it sends meanwhile.
   */
  @Override
  void close();
}
