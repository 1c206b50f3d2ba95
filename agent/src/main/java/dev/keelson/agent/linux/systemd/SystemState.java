package dev.keelson.agent.linux.systemd;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects whether systemd manages this machine, and whether it is shutting the machine down. */
public final class SystemState {
  private static final Logger LOG = LoggerFactory.getLogger(SystemState.class);
  /** Created by process 1 of a node of a local cluster. */
  private static final Path LOCAL_SHUTDOWN = Path.of("/run/keelson-local-shutdown");
  /** Well below the 90 s after which systemd kills an agent that is stopping. */
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(25);

  private SystemState() {}

  /** Whether PID 1 is systemd. False in a node of a local cluster, which must not use its host's systemd. */
  public static boolean hasSystemd() {
    try {
      return Files.isDirectory(Path.of("/run/systemd/system"))
          && Files.readString(Path.of("/proc/1/comm")).strip().equals("systemd");
    } catch (IOException hidden) {
      return false;
    }
  }

  /** True from the moment that a reboot or power-off is queued, which is before any unit is stopped for it. */
  public static boolean isShuttingDown() throws InterruptedException {
    if (Files.exists(LOCAL_SHUTDOWN)) {
      return true;
    }
    try {
      return hasSystemd() && Tools.HOST.withTimeout(QUERY_TIMEOUT)
          .run("systemctl", "show", "--property=SystemState").contains("SystemState=stopping");
    } catch (ToolFailure failed) {
      LOG.warn("Failed to query whether the machine is shutting down; pods keep running: {}", failed.getMessage());
      return false;
    }
  }
}
