package dev.keelson.agent.metrics;

import dev.keelson.serving.metrics.Family;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Measures how long the agent takes to start, change and check pods. Thread-safe. */
public final class PodMetrics {
  /** Kubelet's buckets for a pod's start. */
  private static final List<Double> START_BUCKETS = List.of(0.5, 1.0, 2.0, 3.0, 4.0, 5.0, 6.0, 8.0, 10.0, 20.0, 30.0,
      45.0, 60.0, 120.0, 180.0, 240.0, 300.0, 360.0, 480.0, 600.0, 900.0, 1200.0, 1800.0, 2700.0, 3600.0);

  private final Timer starts = new Timer("kubelet_pod_start_duration_seconds",
      "Time from when the agent first sees a pod until it runs.", START_BUCKETS);
  /** Has more buckets than kubelet's, because the usual alert compares with 60 seconds. */
  private final Timer tasks = new Timer("kubelet_pod_worker_duration_seconds",
      "Duration of a task of a pod, such as creating its sandbox or starting a container.",
      Stream.concat(Timer.DEFAULT_BUCKETS.stream(), Stream.of(30.0, 60.0, 120.0, 300.0)).toList(), "operation_type");
  private final Timer cgroups = new Timer("kubelet_cgroup_manager_duration_seconds",
      "Duration of changes to the cgroups of pods.", Timer.DEFAULT_BUCKETS, "operation_type");
  private final Timer relists = new Timer("kubelet_pleg_relist_duration_seconds",
      "Duration of listing the runtime's sandboxes and containers.", Timer.DEFAULT_BUCKETS);
  private final Timer intervals = new Timer("kubelet_pleg_relist_interval_seconds",
      "Time between listings of the runtime's sandboxes and containers.", Timer.DEFAULT_BUCKETS);
  private final InstantSource clock;
  private volatile Optional<Instant> lastRelist = Optional.empty();

  public PodMetrics(InstantSource clock) {
    this.clock = clock;
  }

  public Timer.Span podStart() {
    return starts.start(clock);
  }

  public Timer.Span task(String operation) {
    return tasks.start(clock, operation);
  }

  public Timer.Span cgroup(String operation) {
    return cgroups.start(clock, operation);
  }

  /** Starts timing a relist. Only one thread at a time may call this. */
  public Timer.Span relist() {
    var now = clock.instant();
    lastRelist.ifPresent(last -> intervals.of().add(Duration.between(last, now)));
    lastRelist = Optional.of(now);
    return relists.start(clock);
  }

  /** Keeps a pause from counting as a relist interval: a node without pods does not relist. */
  public void relistSkipped() {
    lastRelist = Optional.empty();
  }

  public List<Family> families() {
    return Stream.of(starts, tasks, cgroups, relists, intervals).map(Timer::family).toList();
  }
}
