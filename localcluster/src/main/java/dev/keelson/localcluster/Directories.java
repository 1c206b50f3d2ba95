package dev.keelson.localcluster;

import dev.keelson.localcluster.machine.Account;
import dev.keelson.localcluster.machine.SavedSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Chooses the directory of a local cluster. */
public final class Directories {
  public static final Path SYSTEM = Path.of("/var/lib/keelson-local");

  private Directories() {}

  /** Returns the directory for {@code up} and {@code down}. Non-root users have their own, for hollow nodes. */
  public static Path forWriting(Optional<Path> given) {
    return real(given.or(Directories::fromEnvironment)
        .orElseGet(() -> Account.isRoot() ? SYSTEM : Account.home().resolve(".local/state/keelson-local")));
  }

  /** Returns the directory for read-only commands, which fall back to root's cluster or that of {@code ./dev up}. */
  static Path forReading(Optional<Path> given) {
    var own = forWriting(given);
    if (given.isPresent() || fromEnvironment().isPresent() || SavedSettings.exist(own)) {
      return own;
    }
    var home = LocalCluster.home();
    if (SavedSettings.exist(SYSTEM) || !home.endsWith("dist/target/keelson")) {
      return real(SYSTEM);
    }
    var run = home.resolve("../../../run").normalize();
    return SavedSettings.exist(run) ? run : real(SYSTEM);
  }

  private static Optional<Path> fromEnvironment() {
    return Optional.ofNullable(System.getenv("KEELSON_RUN")).filter(value -> !value.isEmpty()).map(Path::of);
  }

  /** Canonicalizes a path that need not exist, because the cluster's name is derived from its directory. */
  private static Path real(Path path) {
    var absolute = path.toAbsolutePath();
    try {
      return absolute.toRealPath();
    } catch (IOException _) {
      var parent = absolute.getParent();
      return parent == null ? absolute : real(parent).resolve(absolute.getFileName()).normalize();
    }
  }
}
