package dev.keelson.agent.pod.probe;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Runs commands in containers. */
public interface Commands {
  /**
   * Runs a command, and waits until it exits.
   *
   * @param timeout the time after which the command is killed and the call fails; zero for no limit
   */
  Result run(String containerId, List<String> command, Duration timeout) throws IOException, InterruptedException;

  record Result(int exitCode, String output) {}
}
