package dev.keelson.agent.volume.jail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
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

  /** If neither passes, the installed one still backs up what everybody may read. */
  Path choose(Trial trial) throws IOException, InterruptedException {
    var original = installed.find();
    if (trial.passes(original)) {
      return original;
    }
    refresh(original);
    if (trial.passes(copy)) {
      return copy;
    }
    LOG.warn("Programs under {} cannot change the owner of a file, so backups, restores and moves of volumes may fail;"
        + " check its AppArmor profile, and that {} is not mounted with noexec", original, copy.getParent());
    return original;
  }

  /** The copy follows the updates of the package. Jails that run keep the former file. */
  private void refresh(Path original) throws IOException {
    if (!Files.exists(copy) || Files.mismatch(original, copy) >= 0) {
      var next = Files.createTempFile(copy.resolveSibling(""), ".bwrap", ".new",
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      try {
        Files.write(next, Files.readAllBytes(original));
        Files.move(next, copy, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(next);
      }
    }
  }
}
