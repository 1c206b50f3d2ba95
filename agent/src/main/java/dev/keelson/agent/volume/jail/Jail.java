package dev.keelson.agent.volume.jail;

import dev.keelson.base.file.SearchPath;
import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Runs programs under bubblewrap, at low priority, so that no link or device in a volume leads to the host's data.
 * They keep the network, and the capabilities that an exact copy requires.
 */
public final class Jail {
  private static final String SYSTEM_PATH = "/usr/local/bin:/usr/bin:/bin";
  private static final List<String> READABLE = List.of("/usr", "/bin", "/lib", "/lib64", "/etc/ld.so.cache",
      "/etc/resolv.conf", "/etc/hosts", "/etc/nsswitch.conf", "/etc/ssl/certs", "/etc/pki/tls/certs",
      "/etc/pki/ca-trust", "/etc/ca-certificates", "/var/lib/ca-certificates");
  /**
   * Without SYS_ADMIN, {@code trusted.*} attributes are invisible, and a copy would silently lack them. The last three
   * are for the rsync daemon.
   */
  private static final List<String> CAPABILITIES = List.of("CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "MKNOD",
      "SETFCAP", "SYS_ADMIN", "SYS_CHROOT", "SETGID", "SETUID");
  private static final int KILL_ATTEMPTS = 100;
  private static final Duration KILL_PAUSE = Duration.ofMillis(100);

  private final Bubblewrap bubblewrap;

  /** @param directory a directory of the agent, where a copy of bubblewrap may be placed */
  public Jail(Path directory) {
    this(new Bubblewrap(() -> find("bwrap"), directory));
  }

  Jail(Bubblewrap bubblewrap) {
    this.bubblewrap = bubblewrap;
  }

  /** Starts a program of the agent's PATH. It inherits no environment, and dies with the agent. */
  public Process start(List<Bind> binds, Map<String, String> environment, List<String> command)
      throws IOException, InterruptedException {
    return start(bubblewrap.choose(Jail::grantsCapabilities), binds, environment, command);
  }

  private static boolean grantsCapabilities(Path bwrap) throws IOException, InterruptedException {
    var trial = start(bwrap, List.of(), Map.of(), List.of("sh", "-c", "chown 1 /tmp"));
    try {
      return trial.waitFor() == 0;
    } finally {
      kill(trial);
    }
  }

  private static Process start(Path bwrap, List<Bind> binds, Map<String, String> environment, List<String> command)
      throws IOException, InterruptedException {
    var program = find(command.getFirst());
    var inside = "/program/" + program.getFileName();
    // Without choom, the program would inherit the agent's protection, and the OOM killer would take pods instead.
    var words = new ArrayList<>(List.of(find("choom").toString(), "-n1000", "--",
        find("nice").toString(), "-n10", find("ionice").toString(), "-t", "-c2", "-n7",
        bwrap.toString(), "--die-with-parent", "--new-session", "--unshare-pid", "--unshare-ipc",
        "--cap-drop", "ALL", "--dev-bind", "/dev/null", "/dev/null", "--tmpfs", "/tmp",
        "--ro-bind", program.toString(), inside));
    CAPABILITIES.forEach(name -> words.addAll(List.of("--cap-add", "CAP_" + name)));
    READABLE.forEach(path -> words.addAll(List.of("--ro-bind-try", path, path)));
    for (var bind : binds) {
      words.addAll(List.of(bind.writable() ? "--bind" : "--ro-bind", bind.host().toString(), bind.inside()));
    }
    words.addAll(List.of("--remount-ro", "/", "--chdir", "/", "--", inside));
    words.addAll(command.subList(1, command.size()));
    var builder = new ProcessBuilder(words);
    builder.environment().clear();
    builder.environment().putAll(Map.of("PATH", SYSTEM_PATH, "HOME", "/tmp"));
    builder.environment().putAll(environment);
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    return launch(builder);
  }

  /** Returns the path of a program, or throws an error that names its package. */
  public static Path find(String program) throws IOException {
    return SearchPath.find(program, System.getenv().getOrDefault("PATH", SYSTEM_PATH)).orElseThrow(() ->
        new IOException(program + " is not installed on this machine; install the package " + switch (program) {
          case "bwrap" -> "bubblewrap";
          case "ionice", "choom" -> "util-linux";
          case "nice", "cp" -> "coreutils";
          default -> program;
        }));
  }

  /** The parent-death signal comes when the starting thread exits, so that thread waits for the process. */
  private static Process launch(ProcessBuilder builder) throws IOException {
    var started = new CompletableFuture<Process>();
    Threads.startPlatform("jail", () -> {
      try {
        var process = builder.start();
        started.complete(process);
        process.waitFor();
      } catch (IOException | InterruptedException | RuntimeException | Error failed) {
        started.completeExceptionally(failed);
      }
    });
    try {
      return started.join();
    } catch (CompletionException failed) {
      throw new IOException("failed to start bubblewrap: " + failed.getMessage(), failed);
    }
  }

  /** Kills all processes of a jail, and waits up to ten seconds for them, even if this thread is interrupted. */
  public static void kill(Process jail) {
    boolean interrupted = false;
    for (int i = 0; i < KILL_ATTEMPTS && jail.isAlive(); i++) {
      // The child is the init of the PID namespace. It exits last, and bubblewrap after it.
      jail.children().forEach(ProcessHandle::destroyForcibly);
      try {
        var _ = jail.waitFor(KILL_PAUSE);
      } catch (InterruptedException _) {
        interrupted = true;
      }
    }
    jail.toHandle().destroyForcibly();
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
