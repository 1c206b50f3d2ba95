package dev.keelson.agent.volume.job;

import java.io.InputStream;
import java.io.OutputStream;

/** A connection between two agents. Closing it aborts a blocked read. */
public record PeerConnection(InputStream input, OutputStream output, Runnable closer) implements AutoCloseable {
  @Override
  public void close() {
    closer.run();
  }
}
