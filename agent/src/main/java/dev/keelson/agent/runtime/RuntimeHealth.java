package dev.keelson.agent.runtime;

import dev.keelson.agent.node.HandlerFeatures;
import dev.keelson.agent.node.NodeHealth;
import dev.keelson.agent.node.NodeImage;
import dev.keelson.agent.node.Pressure;
import dev.keelson.agent.node.readiness.Readiness;
import dev.keelson.agent.runtime.container.RuntimeState;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The health of a node: that of its container runtime and its disk, and what the other parts of the agent report. The
 * worker "node health" checks every few seconds and writes all fields; any thread reads the results.
 */
public final class RuntimeHealth implements NodeHealth, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RuntimeHealth.class);
  private static final Duration PERIOD = Duration.ofSeconds(10);

  /** The shorter period while the runtime has a problem, which keeps the node not ready. */
  private static final Duration UNHEALTHY_PERIOD = Duration.ofMillis(500);

  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(15);

  private final Cri cri;
  private final Supplier<Set<Pressure>> pressures;
  private final Readiness readiness;
  private final Worker worker = Workers.SYSTEM.named("node health").dieOnFailure().build(this::check);

  /** Both callbacks are set once, before the worker starts. */
  private Runnable onReadinessChange = () -> { };
  private Runnable diskProbe = () -> { };
  private volatile Status status = new Status(
      List.of("container runtime status check may not have completed yet"), List.of(), Optional.empty());
  private volatile List<NodeImage> images = List.of();
  /** The runtime's warnings that have been logged. */
  private List<String> warnings = List.of();

  private record Status(List<String> problems, List<HandlerFeatures> handlers, Optional<Boolean> groupsPolicy) {
    Status withProblem(String problem) {
      return new Status(List.of(problem), handlers, groupsPolicy);
    }
  }

  private RuntimeHealth(Cri cri, Supplier<Set<Pressure>> pressures, Readiness readiness) {
    this.readiness = readiness;
    this.cri = cri;
    this.pressures = pressures;
  }

  /** Checks the runtime at once, so that a healthy node stays ready when its agent restarts. */
  public static RuntimeHealth open(Cri cri, Supplier<Set<Pressure>> pressures, Readiness readiness) {
    var health = new RuntimeHealth(cri, pressures, readiness);
    health.queryRuntime();
    return health;
  }

  /**
   * Starts the periodic checks.
   *
   * @param onReadinessChange runs when the node's readiness changes
   * @param diskProbe blocks while the node's disk is stalled
   */
  public void start(Runnable onReadinessChange, Runnable diskProbe) {
    this.diskProbe = diskProbe;
    this.onReadinessChange = onReadinessChange;
    readiness.onChange(onReadinessChange);
    worker.start();
  }

  private Next check() {
    var before = status.problems();
    readiness.runWatched("the container runtime", STALL_TIMEOUT, this::queryRuntime);
    if (!before.equals(status.problems())) {
      onReadinessChange.run();
    }
    readiness.runWatched("the disk", STALL_TIMEOUT, diskProbe);
    return Next.after(status.problems().isEmpty() ? PERIOD : UNHEALTHY_PERIOD);
  }

  private void queryRuntime() {
    try {
      var state = new RuntimeState(cri.verboseStatus());
      status = new Status(state.problems(), state.handlers(), Optional.of(state.hasGroupsPolicy()));
      state.warnings().stream().filter(warning -> !warnings.contains(warning))
          .forEach(warning -> LOG.warn("The container runtime reports {}", warning));
      warnings = state.warnings();
      images = cri.images().list().stream().map(image -> new NodeImage(
          Stream.concat(image.getRepoDigestsList().stream(), image.getRepoTagsList().stream()).toList(),
          image.getSize())).filter(image -> !image.names().isEmpty()).toList();
    } catch (CriFailure unreachable) {
      status = status.withProblem("container runtime is down: " + unreachable.text());
    } catch (RuntimeException broken) {
      status = status.withProblem("container runtime status check failed: " + broken);
    }
  }

  @Override
  public List<String> problems() {
    return Stream.concat(status.problems().stream(), readiness.problems().stream()).toList();
  }

  @Override
  public Optional<List<String>> failures() {
    return Optional.of(readiness.failures());
  }

  @Override
  public Set<Pressure> pressures() {
    return pressures.get();
  }

  @Override
  public List<NodeImage> images() {
    return images;
  }

  @Override
  public List<HandlerFeatures> runtimeHandlers() {
    return status.handlers();
  }

  @Override
  public Optional<Boolean> hasGroupsPolicy() {
    return status.groupsPolicy();
  }

  @Override
  public void close() {
    worker.cancel();
  }
}
