package dev.keelson.agent.fencing;

import dev.keelson.agent.linux.MachineProcesses;
import dev.keelson.agent.linux.systemd.Scopes;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.base.file.SearchPath;
import dev.keelson.orchestrator.fencing.Fencing;
import java.io.Closeable;
import java.io.IOException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client of {@code keelson-guard}, whose source describes the protocol. Starts a guard if none is running. Only the
 * worker "fencing guard" calls {@link #setDeadlines}.
 */
public final class GuardProcess implements Guard {
  private static final Logger LOG = LoggerFactory.getLogger(GuardProcess.class);

  private static final String SOCKET = "guard.sock";
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

  /** One second less than the margin, to allow for clock drift. */
  private static final Duration WATCHDOG_TIMEOUT = Fencing.MARGIN.minusSeconds(1);

  private final Path program;
  private final boolean installed;
  private final Path socket;
  private final Optional<WatchdogDevice> watchdog;
  private final Set<String> logged = new HashSet<>();

  /** @param directory where the guard's socket is created */
  public GuardProcess(Path program, Path directory, Optional<WatchdogDevice> watchdog) {
    this.program = program;
    this.installed = SearchPath.find(program.toAbsolutePath().toString(), "").isPresent();
    this.socket = directory.resolve(SOCKET);
    this.watchdog = watchdog;
  }

  /** Sends SIGTERM, on which a guard kills its pods, stops its watchdog and exits. SIGKILL would reset the machine. */
  public static void terminate(Path directory) {
    find(directory).forEach(ProcessHandle::destroy);
  }

  static List<ProcessHandle> find(Path directory) {
    return MachineProcesses.find(words -> words.indexOf(directory.resolve(SOCKET).toString()) == 1
        && words.getFirst().endsWith("/keelson-guard"));
  }

  @Override
  public boolean isInstalled() {
    return installed;
  }

  @Override
  public boolean setDeadlines(Map<Path, Long> deadlines) throws IOException {
    var request = deadlines.entrySet().stream()
        .map(pod -> TimeUnit.NANOSECONDS.toMillis(pod.getValue()) + " " + pod.getKey() + "\n")
        .collect(Collectors.joining("", "", "\n"));
    try {
      check(exchange(request));
      return false;
    } catch (SocketException absent) {
      if (deadlines.isEmpty()) {
        return false;
      }
      start();
      check(exchange(request));
      return true;
    }
  }

  private List<String> exchange(String request) throws IOException {
    try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      var finished = closeOnTimeout(RESPONSE_TIMEOUT, channel);
      try {
        channel.connect(UnixDomainSocketAddress.of(socket));
        Channels.newOutputStream(channel).write(request.getBytes(StandardCharsets.UTF_8));
        return new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8).lines().toList();
      } catch (ClosedChannelException timedOut) {
        throw new IOException("the guard did not respond within " + RESPONSE_TIMEOUT.toSeconds() + " s", timedOut);
      } finally {
        finished.complete(true);
      }
    }
  }

  private void check(List<String> response) throws IOException {
    if (response.isEmpty() || !response.getFirst().equals("ok")) {
      throw new IOException("the guard did not confirm the pods: " + response);
    }
    for (var note : response.subList(1, response.size())) {
      if (note.startsWith("watchdog ") && watchdog.isPresent() && watchdog.get().required()) {
        throw new IOException(watchdog.get().path() + note.substring(note.indexOf(' '))
            + "; drain the node and correct --fencing-watchdog");
      }
      if (logged.add(note)) {
        LOG.warn("The fencing guard runs with less protection: {}", note.replaceFirst("^warning ", "it "));
      }
    }
  }

  private void start() throws IOException {
    if (!installed) {
      throw new IOException(program + " is missing; install a package of Keelson, or build it with a C compiler");
    }
    // Scopes looks for the first word on the search path.
    var command = new ArrayList<>(List.of("setsid", program.toString(), socket.toString()));
    watchdog.ifPresent(device ->
        command.addAll(List.of(device.path().toString(), Long.toString(WATCHDOG_TIMEOUT.toSeconds()))));
    var process = Tools.HOST.start(Scopes.wrap("guard", command).toArray(String[]::new));
    var finished = closeOnTimeout(START_TIMEOUT, process::destroy);
    try (var output = process.inputReader()) {
      var last = "no output";
      for (var line = output.readLine(); !"ready".equals(line); line = output.readLine()) {
        if (line == null) {
          throw new IOException("the guard failed to start: " + last);
        }
        last = line;
      }
    } finally {
      finished.complete(true);
    }
    LOG.info("Started the fencing guard {}",
        watchdog.map(device -> "with " + device.path()).orElse("without watchdog"));
  }

  /** Aborts a blocked call by closing {@code blocked}, unless the result is completed within the limit. */
  private static CompletableFuture<Boolean> closeOnTimeout(Duration limit, Closeable blocked) {
    var finished = new CompletableFuture<Boolean>().completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS);
    var _ = finished.thenAccept(inTime -> {
      try {
        if (!inTime) {
          blocked.close();
        }
      } catch (IOException failed) {
        LOG.warn("Failed to cancel a request to the fencing guard: {}", failed.getMessage());
      }
    });
    return finished;
  }
}
