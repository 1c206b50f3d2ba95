package dev.keelson.agent.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the kernel's out-of-memory killer away from the processes that a node cannot do without. */
public final class OomScore {
  private static final Logger LOG = LoggerFactory.getLogger(OomScore.class);

  /** Kubelet's: below that of every pod, and the lowest with which a process can be killed at all. */
  private static final String LAST_TO_GO = "-999";

  private OomScore() {}

  /**
   * Does nothing but log where the kernel refuses, as in most containers.
   *
   * @param process its directory in {@code /proc}
   * @param name for the log
   */
  public static void protect(Path process, String name) {
    try {
      Files.writeString(process.resolve("oom_score_adj"), LAST_TO_GO);
    } catch (IOException refused) {
      LOG.info("Failed to set the oom_score_adj of {} to {}, which needs CAP_SYS_RESOURCE: {}", name, LAST_TO_GO,
          refused.getMessage());
    }
  }
}
