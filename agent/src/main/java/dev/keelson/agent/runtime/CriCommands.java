package dev.keelson.agent.runtime;

import dev.keelson.agent.pod.probe.ContainerExec;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Runs the commands of probes and hooks in the container runtime. */
public final class CriCommands implements ContainerExec {
  /** Kubelet's limit for the output that events show. */
  private static final int OUTPUT_BYTES_MAX = 10 << 10;

  private final Cri cri;

  public CriCommands(Cri cri) {
    this.cri = cri;
  }

  @Override
  public Result run(String containerId, List<String> command, Duration timeout) throws IOException {
    try {
      var response = cri.containers().run(containerId, command, timeout);
      var output = response.getStdout().concat(response.getStderr());
      return new Result(response.getExitCode(),
          output.substring(0, Math.min(output.size(), OUTPUT_BYTES_MAX)).toStringUtf8());
    } catch (CriFailure failed) {
      throw new IOException(failed.text(), failed);
    }
  }
}
