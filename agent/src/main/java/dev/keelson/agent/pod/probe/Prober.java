package dev.keelson.agent.pod.probe;

import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.probe.ProbedContainer.ConfiguredProbe;
import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.serving.metrics.Family;
import java.io.Closeable;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Probes the containers of a node. Thread-safe: the worker "probes" owns the state of each container. */
public final class Prober implements AutoCloseable {
  private final ContainerExec commands;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final ProbeLoop probeLoop;
  private final Instant startedAt;
  private final ProbeMetrics metrics;
  private final Set<String> suspended = ConcurrentHashMap.newKeySet();
  private final AtomicLong resumptions = new AtomicLong();

  /** Only the worker "probes" uses this map. */
  private final Map<String, ProbedContainer> containers = new HashMap<>();

  Prober(ContainerExec commands, InstantSource clock, RandomGenerator random, ProbeLoop probeLoop) {
    this.commands = commands;
    this.clock = clock;
    this.random = random;
    this.probeLoop = probeLoop;
    this.metrics = new ProbeMetrics(clock);
    this.startedAt = clock.instant();
  }

  public static Prober start(ContainerExec commands, InstantSource clock, RandomGenerator random) {
    return new Prober(commands, clock, random, new ThreadProbeLoop(clock));
  }

  /**
   * Probes a container until it is stopped. Containers without probes cost nothing.
   *
   * @param pod the pod with its status, so that a startup probe that has succeeded is not repeated
   * @param since when the container started; probes of containers that ran before this agent are spread over time
   * @param signals is called on the prober's thread, so it must not block
   * @param warn gets the reason and message of an event, also on the prober's thread
   */
  public void startProbing(Pod pod, ContainerSpec container, String containerId, String podAddress, Instant since,
      Consumer<Signal> signals, BiConsumer<String, String> warn) {
    var handlers = new ProbeHandlers(commands, clock, container.definition(), containerId, podAddress);
    var probes = Arrays.stream(ProbeKind.values()).flatMap(kind -> configured(kind, container.definition(), handlers))
        .map(each -> new ConfiguredProbe(each.settings(), unlessSuspended(pod.uid(),
            metrics.measured(pod, container.name(), each.settings().kind(), each.handler()))))
        .toList();
    if (!probes.isEmpty()) {
      boolean started = hasStarted(pod, containerId);
      probeLoop.post(() -> startProbing(containerId,
          new ProbedContainer(probeLoop, container.name(), probes, since, signals, warn), started, since));
    }
  }

  /** Skips the probes of a pod until the result is closed. Its containers stay as ready as they are. */
  public Closeable suspend(String podUid) {
    suspended.add(podUid);
    return () -> {
      resumptions.incrementAndGet();
      suspended.remove(podUid);
    };
  }

  /** Also discards the result of a probe that a suspension may have overlapped. */
  private ProbeHandler unlessSuspended(String podUid, ProbeHandler handler) {
    return () -> {
      long before = resumptions.get();
      var result = suspended.contains(podUid) ? ProbeResult.SUSPENDED : handler.execute();
      return suspended.contains(podUid) || resumptions.get() != before ? ProbeResult.SUSPENDED : result;
    };
  }

  private static Stream<ConfiguredProbe> configured(ProbeKind kind, Container container, ProbeHandlers handlers) {
    var spec = switch (kind) {
      case STARTUP -> container.startupProbe();
      case LIVENESS -> container.livenessProbe();
      case READINESS -> container.readinessProbe();
    };
    if (!spec.isPresent()) {
      return Stream.empty();
    }
    var probe = ProbeSettings.of(kind, spec);
    return Stream.of(new ConfiguredProbe(probe, handlers.of(spec, probe.timeout())));
  }

  private static boolean hasStarted(Pod pod, String containerId) {
    return Stream.concat(pod.status().containerStatuses().stream(), pod.status().initContainerStatuses().stream())
        .anyMatch(each -> each.containerID().endsWith(containerId) && each.started().orElse(false));
  }

  private void startProbing(String containerId, ProbedContainer container, boolean started, Instant since) {
    var before = containers.put(containerId, container);
    if (before != null) {
      before.stop();
    }
    container.begin(started, since.isBefore(startedAt) ? random.nextDouble() : 0);
  }

  /** Must be called before a container is stopped: from now on, only its readiness is probed. */
  public void keepOnlyReadiness(String containerId) {
    probeLoop.post(() -> {
      var container = containers.get(containerId);
      if (container != null) {
        container.keepOnlyReadiness();
      }
    });
  }

  /** Stops probing, and interrupts a thread that waits for a result. */
  public void stopProbing(String containerId) {
    probeLoop.post(() -> {
      var container = containers.remove(containerId);
      if (container != null) {
        container.stop();
      }
    });
  }

  /** Removes the metrics of a pod that is gone. */
  public void forget(Pod pod) {
    metrics.forget(pod);
  }

  public List<Family> metrics() {
    return metrics.families();
  }

  @Override
  public void close() {
    probeLoop.close();
  }
}
