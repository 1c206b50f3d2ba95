package dev.keelson.agent.pod.probe;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Runs commands in containers. Implementations must be thread-safe. */
public interface ContainerExec {
  /** Waits until the command exits. After {@code timeout} (zero for none), kills it and fails. */
  Result run(String containerId, List<String> command, Duration timeout) throws IOException, InterruptedException;

  record Result(int exitCode, String output) {}
}
