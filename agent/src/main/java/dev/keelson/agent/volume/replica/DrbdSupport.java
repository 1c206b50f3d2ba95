package dev.keelson.agent.volume.replica;

import dev.keelson.agent.linux.HostNamespaces;
import dev.keelson.base.TextFile;
import dev.keelson.base.file.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds out whether this machine can hold copies of replicated volumes. Loads no module, and starts no program. */
public final class DrbdSupport {
  private final Path root;
  private final Predicate<String> hasProgram;
  private final boolean isHost;
  private long modulesChangedMillis = -1;
  private boolean hasModuleFile;

  public enum Lack {
    /** The module knows only the host's network, and calls the host's programs. */
    HOST,
    MODULE,
    /** The module of DRBD 9 has another interface. */
    VERSION,
    PROGRAMS
  }

  public DrbdSupport(Path root, Predicate<String> hasProgram) {
    this.root = root;
    this.hasProgram = hasProgram;
    this.isHost = HostNamespaces.areOwn(root);
  }

  public static DrbdSupport ofThisMachine() {
    var path = System.getenv().getOrDefault("PATH", "");
    return new DrbdSupport(Path.of("/"), program -> SearchPath.find(program, path).isPresent());
  }

  /** Returns what is missing; empty if nothing is. */
  public synchronized Optional<Lack> lack() throws IOException {
    if (!isHost) {
      return Optional.of(Lack.HOST);
    }
    if (!hasProgram.test("drbdadm") || !hasProgram.test("modprobe")) {
      return Optional.of(Lack.PROGRAMS);
    }
    var status = root.resolve("proc/drbd");
    if (Files.exists(status)) {
      return Files.readString(status).startsWith("version: 8.") ? Optional.empty() : Optional.of(Lack.VERSION);
    }
    return isModuleInstalled() ? Optional.empty() : Optional.of(Lack.MODULE);
  }

  private boolean isModuleInstalled() throws IOException {
    var release = Files.readString(root.resolve("proc/sys/kernel/osrelease")).strip();
    var modules = root.resolve("lib/modules", release, "modules.dep");
    long changed = modules.toFile().lastModified();
    if (changed != modulesChangedMillis) {
      hasModuleFile = TextFile.textIfExists(modules).contains("/drbd.ko");
      modulesChangedMillis = changed;
    }
    return hasModuleFile;
  }
}
