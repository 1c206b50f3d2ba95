package dev.keelson.agent.runtime.containerd;

import dev.keelson.agent.linux.OomScore;
import dev.keelson.agent.linux.systemd.Scopes;
import dev.keelson.base.TextFile;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a containerd, and restarts it when it exits. It takes over one that an earlier agent has started, and restarts
 * that only to apply a change, because a containerd that starts on an overloaded machine can kill running pods.
 * The worker "containerd" restarts the process and rotates its log; the closing thread reads {@code process} too.
 */
public final class Containerd implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Containerd.class);
  private static final Duration RESTART_DELAY = Duration.ofSeconds(1);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
  private static final long LOG_BYTES_MAX = 10 << 20;
  private static final Duration LOG_PERIOD = Duration.ofMinutes(1);
  private static final int CAP_SYS_RESOURCE = 24;

  private final ContainerdConfig config;
  private final NoProxy noProxy;
  private final ProcessLog log;
  private final Worker worker = Workers.SYSTEM.named("containerd").firstAfter(LOG_PERIOD).retryAfter(LOG_PERIOD)
      .onFailure(failed -> LOG.error("Failed to rotate the log of containerd", failed)).build(this::rotateLog);
  private volatile ProcessHandle process;

  private Containerd(ContainerdConfig config, NoProxy noProxy, ProcessLog log, ProcessHandle process) {
    this.config = config;
    this.noProxy = noProxy;
    this.log = log;
    this.process = process;
  }

  /**
   * Starts containerd, unless it runs already. It may take a moment until it responds.
   *
   * @param log the file for its output
   * @throws IOException that says what is missing
   */
  public static Containerd start(ContainerdConfig config, NoProxy noProxy, Path log) throws IOException {
    Files.createDirectories(config.root());
    Files.createDirectories(config.state());
    Files.createDirectories(config.networks());
    config.hosts().write(config.registries());
    var toml = config.toml(mayLowerOomScore());
    var running = running(config);
    var changes = running.isPresent() ? changes(config, toml) : List.<String>of();
    if (!changes.isEmpty()) {
      LOG.info("Restarting containerd to apply changes to its {}; containers keep running", String.join(", ", changes));
      stop(running.get());
      running = Optional.empty();
    }
    AtomicFile.writeSecret(configuration(config), toml); // it may contain passwords
    // A containerd that is launched here inherits the agent's OOM score instead.
    running.ifPresent(found -> OomScore.protect(Path.of("/proc", Long.toString(found.pid())), "containerd"));
    var containerd = new Containerd(config, noProxy, new ProcessLog(log, LOG_BYTES_MAX),
        running.isPresent() ? running.get() : launch(config, noProxy, log));
    containerd.worker.start();
    containerd.restartOnExit();
    return containerd;
  }

  private static List<String> changes(ContainerdConfig config, String toml) throws IOException {
    var changes = new ArrayList<>(
        StartInputs.changes(startRecord(config), StartInputs.HERE.checksums(config.ociRuntime())));
    if (!toml.equals(TextFile.textIfExists(configuration(config)))) {
      changes.addFirst("configuration");
    }
    return changes;
  }

  private static Path configuration(ContainerdConfig config) {
    return config.root().resolve("config.toml");
  }

  private static Path pidFile(ContainerdConfig config) {
    return config.state().resolve("containerd.pid");
  }

  private static Path startFile(ContainerdConfig config) {
    return config.state().resolve("started-with");
  }

  /** Older agents wrote this when they stopped. It has only the first line of {@link #startRecord}. */
  private static Path oldStartFile(ContainerdConfig config) {
    return config.state().resolve("restart-due");
  }

  /**
   * Returns what the running containerd was started with: its configuration file, which differs from the current one if
   * the data directory has been moved, and then the checksums of its {@link StartInputs}.
   */
  private static List<String> startRecord(ContainerdConfig config) throws IOException {
    var text = TextFile.textIfExists(Files.exists(oldStartFile(config)) ? oldStartFile(config) : startFile(config));
    return text.isBlank() ? List.of(configuration(config).toString()) : text.lines().toList();
  }

  /** Finds the containerd of the pid file. Checks its command line, because the pid may have been reused. */
  private static Optional<ProcessHandle> running(ContainerdConfig config) throws IOException {
    var file = pidFile(config);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    var text = Files.readString(file).strip();
    var started = startRecord(config).getFirst();
    return text.matches("\\d{1,9}") ? ProcessHandle.of(Long.parseLong(text))
        .filter(handle -> command(handle.pid()).contains("--config\0" + started)) : Optional.empty();
  }

  private static String command(long pid) {
    try {
      return Files.readString(Path.of("/proc", Long.toString(pid), "cmdline"));
    } catch (IOException gone) {
      return "";
    }
  }

  private static ProcessHandle launch(ContainerdConfig config, NoProxy noProxy, Path log) throws IOException {
    var command = List.of("containerd", "--config", configuration(config).toString());
    var checksums = StartInputs.HERE.checksums(config.ociRuntime());
    AtomicFile.writeSecret(startFile(config), configuration(config) + "\n" + String.join("\n", checksums) + "\n");
    Files.deleteIfExists(oldStartFile(config));
    try {
      var builder = new ProcessBuilder(Scopes.wrap("containerd", command))
          .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
      builder.environment().remove("KEELSON_JOIN"); // it outlives the agent, and hands its variables on
      noProxy.addTo(builder.environment());
      var process = builder.start();
      process.getOutputStream().close();
      Files.writeString(pidFile(config), Long.toString(process.pid()));
      return process.toHandle();
    } catch (IOException absent) {
      throw new IOException("failed to start containerd (" + absent.getMessage()
          + "): install it, or set --runtime-endpoint to the socket of a running container runtime", absent);
    }
  }

  /** Whether this process may lower the OOM score of other processes below its own. */
  private static boolean mayLowerOomScore() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/status")).stream().filter(line -> line.startsWith("CapEff:"))
        .anyMatch(line -> (Long.parseUnsignedLong(line.substring(7).strip(), 16) >> CAP_SYS_RESOURCE & 1) == 1);
  }

  private Next rotateLog() {
    log.rotate();
    return Next.after(LOG_PERIOD);
  }

  private void restartOnExit() {
    var _ = process.onExit().thenRun(() -> worker.post(() -> {
      LOG.warn("containerd has exited; restarting it");
      worker.after(RESTART_DELAY, this::relaunch);
    }));
  }

  /** A failure may be transient. The old process stays dead, so {@link #restartOnExit} schedules a retry. */
  private void relaunch() {
    try {
      process = launch(config, noProxy, log.file());
    } catch (IOException failed) {
      LOG.error("{}", failed.getMessage());
    } catch (RuntimeException broken) {
      LOG.error("Failed to restart containerd", broken);
    }
    restartOnExit();
  }

  /** Containers keep running. So does a containerd in a systemd scope, because it writes their logs. */
  @Override
  public void close() {
    worker.cancel();
    if (!Scopes.areAvailable()) {
      stop(process);
    }
  }

  private static void stop(ProcessHandle process) {
    process.destroy();
    try {
      process.onExit().get(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException stuck) {
      process.destroyForcibly();
    }
  }
}
