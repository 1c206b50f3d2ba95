package dev.keelson.agent.network.dns;

import dev.keelson.agent.linux.systemd.Scopes;
import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.agent.node.readiness.PartHealth;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the node's DNS server as a process of its own, feeds it, and starts it again if it exits. The process stays when
 * the agent stops, so pods resolve names while the agent restarts.
 *
 * <p>The worker "dns process" starts each server and reads its output, and the thread "dns feed" writes its input.
 */
public final class DnsProcess implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DnsProcess.class);
  private static final Backoff RESTARTS = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(10));
  private static final Duration STOP_PERIOD = Duration.ofMillis(100);
  /** A small JVM. Its heap may grow as far as the agent's, which holds the same services in a larger form. */
  private static final List<String> JAVA_OPTIONS = List.of("-Xms4m", "-Xmx" + Runtime.getRuntime().maxMemory(),
      "-Xmn2m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-XX:+ExitOnOutOfMemoryError",
      "-XX:+UseCompactObjectHeaders", "--enable-native-access=ALL-UNNAMED", "-XX:+UnlockDiagnosticVMOptions",
      "-XX:AsyncDeflationInterval=5000", "-XX:ArchiveRelocationMode=0");

  private final DnsSettings settings;
  private final Class<?> main;
  private final Path handover;
  private final ServiceCache services;
  private final PartHealth health;
  private final CompletableFuture<Void> listening = new CompletableFuture<>();
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private final AtomicReference<Optional<Thread>> feeder = new AtomicReference<>(Optional.empty());
  private final AtomicReference<Optional<Process>> server = new AtomicReference<>(Optional.empty());
  private final Worker supervisor = Workers.SYSTEM.named("dns process").onPlatformThread().build(this::supervise);
  /** The number of exits since a server last started listening. Only the worker uses it. */
  private int exits;

  private DnsProcess(DnsSettings settings, Class<?> main, Path handover, ServiceCache services, PartHealth health) {
    this.main = main;
    this.settings = settings;
    this.handover = handover;
    this.services = services;
    this.health = health;
  }

  /**
   * Starts a server. It replaces the server of an earlier agent as soon as it has all services.
   *
   * @param main the class whose main method calls {@link DnsProgram#run}
   * @param handover the Unix socket by which a server tells its predecessor to exit
   * @param services the services; the caller closes them
   */
  public static DnsProcess start(DnsSettings settings, Class<?> main, Path handover, ServiceCache services,
      PartHealth health) {
    var dns = new DnsProcess(settings, main, handover, services, health);
    dns.supervisor.start();
    return dns;
  }

  /** Completes when the first server of this agent answers. */
  public CompletableFuture<Void> listening() {
    return listening;
  }

  /** Completes when that server also knows all services. */
  public CompletableFuture<Void> ready() {
    return ready;
  }

  private Next supervise() throws InterruptedException {
    try {
      run();
    } catch (IOException | RuntimeException failed) {
      health.failing("cannot serve DNS at " + settings.address() + ": " + failed.getMessage());
    }
    exits++;
    return Next.after(RESTARTS.after(exits));
  }

  /** Runs one server until it exits. Throws if it never started listening. */
  private void run() throws IOException, InterruptedException {
    claimAddress();
    Files.createDirectories(handover.getParent());
    var process = settings.tools().start(command());
    server.set(Optional.of(process));
    var writing = Threads.startPlatform("dns feed", () -> RecordFeed.write(services, process.getOutputStream()));
    feeder.set(Optional.of(writing));
    if (Thread.currentThread().isInterrupted()) { // close() may have missed this feeder.
      writing.interrupt();
    }
    boolean hasListened = false;
    var lastLine = "";
    try (var output = process.inputReader()) {
      for (var line = output.readLine(); line != null; line = output.readLine()) {
        if (line.equals(DnsProgram.LISTENING)) {
          hasListened = true;
          exits = 0;
          health.working();
          listening.complete(null);
        } else if (line.equals(DnsProgram.READY)) {
          ready.complete(null);
        } else {
          lastLine = line;
        }
      }
    } finally {
      writing.interrupt();
    }
    var exit = "the DNS server exited with code " + process.waitFor() + (lastLine.isEmpty() ? "" : ": " + lastLine);
    if (Thread.currentThread().isInterrupted()) {
      return;
    }
    if (!hasListened) {
      throw new IOException(exit);
    }
    LOG.warn("Restarting DNS because {}", exit);
  }

  /** Adds the DNS address to the loopback device, so that pods reach it on their own node and it is not announced. */
  private void claimAddress() throws ToolFailure, InterruptedException {
    var address = settings.address().getAddress();
    if (!address.isLoopbackAddress()) {
      settings.tools().run("ip", "addr", "replace", Network.of(address).toString(), "dev", "lo");
    }
  }

  /** Returns a command line with its own session and scope, out of reach of signals to the agent's group or unit. */
  private String[] command() {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var words = Stream.of(List.of("env", "CLASSPATH=" + System.getProperty("java.class.path"), "setsid", java),
        JAVA_OPTIONS, List.of(main.getName()), DnsProgram.arguments(settings, handover)).flatMap(List::stream).toList();
    return Scopes.wrap("dns", words).toArray(String[]::new);
  }

  /** Terminates the server, and returns when no other will be started. */
  void stop() throws IOException, InterruptedException {
    close();
    do {
      server.get().ifPresent(process -> process.toHandle().destroy());
      DnsRemoval.stop(main, handover); // also an earlier agent's server, and a hung one
    } while (!supervisor.awaitEnd(STOP_PERIOD));
  }

  /** Stops supervising. The server keeps running with its current records. */
  @Override
  public void close() {
    supervisor.cancel();
    feeder.get().ifPresent(Thread::interrupt);
  }
}
