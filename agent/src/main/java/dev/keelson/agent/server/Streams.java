package dev.keelson.agent.server;

import java.io.IOException;
import java.net.URI;
import java.util.List;

/**
 * Asks the container runtime to prepare a connection into a container. It returns a URL of the runtime's streaming
 * server on this machine, which is valid once. Thread-safe; calls block. Errors have the runtime's message.
 */
public interface Streams {
  URI exec(String containerId, List<String> command, boolean stdin, boolean stdout, boolean stderr, boolean tty)
      throws IOException;

  URI attach(String containerId, boolean stdin, boolean stdout, boolean stderr, boolean tty) throws IOException;

  /** {@code ports} may be empty, in which case the client names them later. */
  URI portForward(String sandboxId, List<Integer> ports) throws IOException;
}
