package dev.keelson.agent.runtime.containerd;

import dev.keelson.base.Causes;
import dev.keelson.base.TextFile;
import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes {@code /etc/crictl.yaml}, so that crictl finds the runtime. A configuration that another program or the
 * operator has created is left alone.
 *
 * @param root the root of the file system
 */
public record CrictlConfig(Path root) {
  public static final CrictlConfig HERE = new CrictlConfig(Path.of("/"));

  private static final Logger LOG = LoggerFactory.getLogger(CrictlConfig.class);
  private static final String GENERATED_HEADER =
      "# Written by keelson agent at each start. Remove this line to keep your changes.\n";

  private Path crictl() {
    return root.resolve("etc/crictl.yaml");
  }

  /** Only logs a failure: pods do not need the file, and the file system may be read-only or full. */
  public void create(Path socket) {
    try {
      if (!Files.exists(crictl(), LinkOption.NOFOLLOW_LINKS) || isOurCrictl()) {
        AtomicFile.writeSecret(crictl(), GENERATED_HEADER + "runtime-endpoint: unix://" + socket.toAbsolutePath()
            + "\n");
      }
    } catch (IOException failed) {
      LOG.warn("Failed to write {}: {}", crictl(), Causes.of(failed));
    }
  }

  public void remove() throws IOException {
    if (isOurCrictl()) {
      Files.delete(crictl());
    }
  }

  private boolean isOurCrictl() throws IOException {
    return Files.isRegularFile(crictl(), LinkOption.NOFOLLOW_LINKS) && TextFile.textIfExists(crictl())
        .startsWith(GENERATED_HEADER);
  }
}
