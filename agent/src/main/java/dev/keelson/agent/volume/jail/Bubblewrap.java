package dev.keelson.agent.volume.jail;

import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the bubblewrap that runs a jail. From Ubuntu 25.04 on, an AppArmor profile for the installed one denies its
 * children all capabilities. It is meant for unprivileged users, but has no exception for root. The profile belongs to
 * the path, so the agent then runs a copy that only root can use.
 */
final class Bubblewrap {
  private static final Logger LOG = LoggerFactory.getLogger(Bubblewrap.class);

  private final Installed installed;
  private final Path copy;

  interface Installed {
    Path find() throws IOException;
  }

  interface Trial {
    boolean passes(Path bwrap) throws IOException, InterruptedException;
  }

  Bubblewrap(Installed installed, Path directory) {
    this.installed = installed;
    this.copy = directory.resolve(".bwrap");
  }

  /**
   * Returns the installed program, unless only its copy passes. If both fail, it can still read world-readable files.
   */
  Path choose(Trial trial) throws IOException, InterruptedException {
    var original = installed.find();
    if (trial.passes(original)) {
      return original;
    }
    try {
      refresh(original, copy);
      if (trial.passes(copy)) {
        return copy;
      }
    } catch (IOException failed) { // A volume must be able to leave a full disk.
      LOG.warn("Failed to use a copy of {}: {}", original, failed.toString());
    }
    LOG.warn("Programs under {} cannot change the owner of a file, so backups, restores and moves of volumes may fail;"
        + " check its AppArmor profile, and that {} is not mounted with noexec", original, copy.getParent());
    return original;
  }

  /** The copy follows the updates of the package. Jails that run keep the former file. */
  private static synchronized void refresh(Path original, Path copy) throws IOException {
    if (!Files.exists(copy) || Files.mismatch(original, copy) >= 0) {
      AtomicFile.at(copy).withMode("rwx------").write(Files.readAllBytes(original));
    }
  }
}
