package dev.keelson.serving.http;

import java.io.InputStream;
import java.io.OutputStream;

/**
 * A connection after a protocol upgrade: bytes in both directions, for one reading and one writing thread. Both block,
 * so they must not be the event loop.
 */
public interface Tunnel extends AutoCloseable {
  /** Returns the stream from the client. It buffers at most one read, and ends when the client disconnects. */
  InputStream input();

  /** Returns the stream to the client. A write blocks until the socket accepts it, and fails after a disconnect. */
  OutputStream output();

  /**
   * Ends both directions without waiting. The client still receives everything that was written, however slowly it
   * reads and whatever it sends meanwhile.
   */
  @Override
  void close();
}
