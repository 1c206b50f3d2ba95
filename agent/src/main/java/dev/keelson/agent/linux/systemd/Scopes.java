package dev.keelson.agent.linux.systemd;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.base.file.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs programs in systemd scopes of their own, so that they outlive the agent's unit whatever its KillMode is. */
public final class Scopes {
  private static final Logger LOG = LoggerFactory.getLogger(Scopes.class);
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final String PROBE = "probe";
  private static final List<String> NAMES = List.of("containerd", "dns", "guard", PROBE);

  private Scopes() {}

  /** Probed once, because a failure of systemd-run would look like a failure of the program that it runs. */
  private static final class Probe {
    static final boolean WORKS = SystemState.hasSystemd() && succeeds();

    private static boolean succeeds() {
      try {
        // Not ordered before the agent's unit: the scope would wait for a stopping agent, which waits for this result.
        Tools.HOST.run(command(PROBE, Optional.empty(), List.of("true")).toArray(String[]::new));
        return true;
      } catch (ToolFailure failed) {
        LOG.warn("Failed to create a systemd scope, so containers outlive the agent's unit only with"
            + " KillMode=process: {}", failed.getMessage());
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
      return false;
    }
  }

  public static boolean areAvailable() {
    return Probe.WORKS;
  }

  /**
   * Returns the command line that runs a command in a new scope, with the same process id and pipes. Unchanged without
   * systemd, and for a program that is not installed, so that the caller's error for it stays the same.
   *
   * @param name {@code containerd}, {@code dns} or {@code guard}
   */
  public static List<String> wrap(String name, List<String> command) {
    if (!NAMES.contains(name)) {
      throw new IllegalArgumentException("\"keelson reset\" would not stop the scope " + name);
    }
    return areAvailable() && isInstalled(command.getFirst()) ? command(name, ownService(), command) : command;
  }

  /**
   * Builds the systemd-run command. The unit name is random, because shims keep an earlier containerd's scope alive.
   */
  static List<String> command(String name, Optional<String> service, List<String> command) {
    var words = new ArrayList<>(List.of("systemd-run", "--scope", "--quiet", "--collect",
        "--unit=keelson-" + name + "-" + HexFormat.of().toHexDigits(RANDOM.nextInt()), "--description=Keelson " + name,
        "--property=Delegate=yes", "--property=TasksMax=infinity", "--property=TimeoutStopSec=5"));
    // Units stop in reverse order, so the program still runs while the agent stops the pods for a shutdown.
    service.ifPresent(unit -> words.add("--property=Before=" + unit));
    words.add("--");
    words.addAll(command);
    return words;
  }

  private static boolean isInstalled(String program) {
    return SearchPath.find(program, System.getenv().getOrDefault("PATH", "")).isPresent();
  }

  private static Optional<String> ownService() {
    try {
      return service(Files.readAllLines(Path.of("/proc/self/cgroup")));
    } catch (IOException unknown) {
      return Optional.empty();
    }
  }

  /** Returns the service named in these lines of /proc/PID/cgroup; empty for a process that a user has started. */
  static Optional<String> service(List<String> cgroups) {
    return cgroups.stream().filter(line -> line.startsWith("0::") || line.contains(":name=systemd:"))
        .flatMap(line -> Arrays.stream(line.split("/", -1))).filter(part -> part.endsWith(".service")).findFirst();
  }

  /** Removes the scopes. On cgroup v1, systemd does not always notice that one is empty. */
  public static void stopAll() throws ToolFailure, InterruptedException {
    if (SystemState.hasSystemd()) {
      Tools.HOST.run(Stream.concat(Stream.of("systemctl", "stop"),
          NAMES.stream().map(name -> "keelson-" + name + "-*.scope")).toArray(String[]::new));
    }
  }
}
