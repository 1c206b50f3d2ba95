package dev.keelson.agent.volume.backup;

import java.io.IOException;

/**
 * An API server, through which a node reaches append-only repositories.
 *
 * @param caPem the CAs of its certificate
 */
public record Gateway(String url, String caPem) {
  /** Finds a server that responds now. May block. */
  @FunctionalInterface
  public interface Finder {
    /** For a process that is not a node. */
    Finder NONE = () -> {
      throw new IOException("this process has no connection to a server");
    };

    Gateway find() throws IOException;
  }
}
