package dev.keelson.agent.program;

import dev.keelson.agent.linux.systemd.SystemState;
import dev.keelson.agent.linux.systemd.Watchdog;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.balancer.BalancerRemoval;
import dev.keelson.agent.network.proxy.HealthPort;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.runtime.PodAdmission;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ClientProgram;
import dev.keelson.serving.lifecycle.Closer;
import dev.keelson.serving.lifecycle.NotifySocket;
import dev.keelson.serving.lifecycle.StopSignal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the agent as a system service: notifies systemd, serves the health port, and handles the stop signal.
 * Thread-safe: the main thread, the pods' loop and the shutdown hook all use it.
 */
final class AgentLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(AgentLifecycle.class);
  /** After this time, systemd is told READY even if the agent still waits, so that the boot does not hang. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(10);
  /** Less than the time that the health port gives a request. */
  private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(4);
  /** Includes the ten seconds that containerd gets to exit. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(5);
  private static final List<String> HEALTH_PATHS = List.of("/healthz", "/healthz/ping", "/healthz/syncloop");

  /** The launcher moves systemd's variables to properties, so that no child process inherits them. */
  private final String socket = System.getProperty("keelson.notify.socket", "");
  private final Watchdog watchdog = Watchdog.start(
      Optional.of(Long.getLong("keelson.watchdog.usec", 0)).filter(micros -> micros > 0)
          .map(micros -> Duration.ofNanos(TimeUnit.MICROSECONDS.toNanos(micros))), () -> send("WATCHDOG=1"));
  private final CompletableFuture<Throwable> fatalError = new CompletableFuture<>();
  private final AtomicBoolean started = new AtomicBoolean();
  private final Closer parts = new Closer();
  private final LifecycleFlags flags;
  private volatile Optional<NodeShutdown> shutdown = Optional.empty();
  private volatile boolean shuttingDown;

  /** Starts the agent; returns only when it cannot go on. */
  @FunctionalInterface
  interface Start {
    void start(Closer parts, AgentLifecycle life) throws Exception;
  }

  private AgentLifecycle(LifecycleFlags flags) {
    this.flags = flags;
  }

  static int run(LifecycleFlags flags, Start start) throws Exception {
    return ClientProgram.run(atExit -> {
      var _ = flags.gracePeriods();
      CarrierThreads.growOnDemand();
      var life = new AgentLifecycle(flags);
      atExit.add(life::stop);
      Workers.SYSTEM.named("start timeout").onPlatformThread().once(START_TIMEOUT, life::notifyReady);
      start.start(life.parts, life);
    });
  }

  LifecycleFlags flags() {
    return flags;
  }

  /** Completes with the reason why the agent cannot go on. */
  CompletableFuture<Throwable> fatalError() {
    return fatalError;
  }

  /** Makes the agent exit with this message and code 1, so that its supervisor starts it again. */
  void exit(String message) {
    fatalError.completeExceptionally(new IOException(message));
  }

  /** Opens the health port and notifies systemd, the first time that it is called. */
  void notifyReady() {
    if (started.compareAndSet(false, true)) {
      flags.health().ifPresent(address -> parts.add(HealthPort.open(address, this::health)));
      send("READY=1");
    }
  }

  /** From now on, the watchdog checks the loop of these pods, and a shutdown of the machine stops them. */
  void supervise(NodeShutdown node) {
    watchdog.setCheck(node.pods().node()::awaitLoop);
    shutdown = Optional.of(node);
  }

  /** Refuses all new pods during a shutdown, with kubelet's reason and message. */
  PodAdmission rejectDuringShutdown(PodAdmission gate) {
    return (running, pod) -> shuttingDown
        ? Optional.of(new Signal.PodRejected("NodeShutdown", "Pod was rejected as the node is shutting down."))
        : gate.refusal(running, pod);
  }

  private HealthPort.Response health(String path) {
    if (!HEALTH_PATHS.contains(path)) {
      return HealthPort.Response.text("404 Not Found", "404 page not found\n");
    }
    try {
      if (path.endsWith("/ping") || watchdog.responds(HEALTH_TIMEOUT)) {
        return HealthPort.Response.text("200 OK", "ok");
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    return HealthPort.Response.text("500 Internal Server Error", "[-]syncloop failed: no response\n");
  }

  private void send(String message) {
    if (!socket.isEmpty() && !NotifySocket.send(socket, message)) {
      LOG.warn("Failed to send {} to systemd at {}", message, socket);
    }
  }

  /** Runs in the shutdown hook, while all parts still work. */
  private void stop() throws InterruptedException {
    started.set(true);
    boolean requested = StopSignal.received().isPresent();
    try {
      if (requested) {
        send("STOPPING=1");
        stopPodsForShutdown();
      }
    } finally {
      watchdog.close();
      StopStep.run("closing the agent", CLOSE_TIMEOUT, parts::close);
    }
    if (shuttingDown) {
      StopStep.run("releasing the load balancer IPs", RELEASE_TIMEOUT, AgentLifecycle::releaseAddresses);
    }
    if (requested) {
      Runtime.getRuntime().halt(0); // Java would exit with 143, which systemd counts as a failure.
    }
  }

  /** The agent may exit before it sees its node NotReady, and the kernel would keep answering ARP for these IPs. */
  private static void releaseAddresses() throws InterruptedException {
    try {
      BalancerRemoval.remove(Tools.HOST);
    } catch (IOException failed) {
      LOG.warn("Failed to release the load balancer IPs: {}", failed.getMessage());
    }
  }

  private void stopPodsForShutdown() throws InterruptedException {
    var periods = flags.gracePeriods();
    var node = shutdown;
    if (periods.isPresent() && node.isPresent() && SystemState.isShuttingDown()) {
      shuttingDown = true;
      var limit = NodeShutdown.limit(periods.get());
      // TimeoutStopSec need not follow the flags. The extra time is for closing the parts.
      send("EXTEND_TIMEOUT_USEC=" + TimeUnit.MICROSECONDS.convert(limit.plus(CLOSE_TIMEOUT).plusSeconds(10)));
      StopStep.run("stopping the pods", limit, () -> node.get().run(periods.get()));
    }
  }
}
