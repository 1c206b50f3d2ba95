package dev.keelson.agent.pod.probe;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Runs commands in containers. */
public interface Commands {
  /**
   * Waits for the command's end.
   *
   * @param timeout after it the command is killed, and the call fails; zero for as long as it takes
   */
  Result run(String containerId, List<String> command, Duration timeout) throws IOException, InterruptedException;

  /** What came of it, with all that it wrote. */
  record Result(int exitCode, String output) {}
}
