package dev.keelson.agent.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Protects the node's essential processes from the kernel's OOM killer. */
public final class OomScore {
  private static final Logger LOG = LoggerFactory.getLogger(OomScore.class);

  /** Kubelet's value: below that of every pod, and the lowest at which a process can be killed at all. */
  private static final String PROTECTED_SCORE = "-999";

  private OomScore() {}

  /**
   * Lowers a process's OOM score. Only logs a failure, which is normal in most containers.
   *
   * @param process the process's directory in {@code /proc}
   * @param name the process's name for the log
   */
  public static void protect(Path process, String name) {
    try {
      Files.writeString(process.resolve("oom_score_adj"), PROTECTED_SCORE);
    } catch (IOException refused) {
      LOG.info("Failed to set the oom_score_adj of {} to {}, which needs CAP_SYS_RESOURCE: {}", name, PROTECTED_SCORE,
          refused.getMessage());
    }
  }
}
