package dev.keelson.agent.eviction;

import dev.keelson.agent.admission.PodPriority;
import dev.keelson.agent.metrics.LabelledCounter;
import dev.keelson.agent.node.Pressure;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.agent.stats.PodDiskUsage;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.serving.metrics.Family;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which pods to evict at each check of the node. Only the worker of {@link Evictor} runs the checks. */
final class EvictionDecider {
  private static final Logger LOG = LoggerFactory.getLogger(EvictionDecider.class);

  /** How long an evicted pod gets to free its resources before another is evicted; the same as in kubelet. */
  static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(30);

  private static final int DEFAULT_GRACE_SECONDS = 30;

  // Kubelet's signals for pods that exceed their own limits.
  private static final String POD_LIMIT = "ephemeralpodfs.limit";
  private static final String CONTAINER_LIMIT = "ephemeralcontainerfs.limit";
  private static final String VOLUME_LIMIT = "emptydirfs.limit";

  private final NodeView nodeView;
  private final PressureTracker pressureTracker;
  private final EvictionPolicy policy;
  private final Consumer<String> onReclaim;
  private final LabelledCounter evicted = new LabelledCounter("kubelet_evictions", "Evicted pods, by signal.",
      "eviction_signal");

  /** Pods that were evicted and have not terminated yet, by UID. */
  private final Map<String, Terminating> terminating = new HashMap<>();

  /** A pod to evict, with the message for its status, and the most time that it gets to stop. */
  record Eviction(String podUid, String message, Duration graceMax) {
    Eviction(String podUid, String message) {
      this(podUid, message, Duration.ZERO);
    }
  }

  /** @param until when to stop waiting for the pod */
  private record Terminating(Instant until, boolean graceful) {}

  /** @param onReclaim is called with the name of a resource before each attempt to free some of it */
  EvictionDecider(NodeView nodeView, EvictionPolicy policy, Consumer<String> onReclaim) {
    this.nodeView = nodeView;
    this.policy = policy;
    this.onReclaim = onReclaim;
    this.pressureTracker = new PressureTracker(policy);
    // Starts each counter at 0, so that an alert on its rate sees the first eviction.
    Stream.concat(Threshold.SIGNALS.keySet().stream(), Stream.of(POD_LIMIT, CONTAINER_LIMIT, VOLUME_LIMIT))
        .forEach(evicted::of);
  }

  /** Thread-safe. */
  List<Family> metrics() {
    return List.of(evicted.family());
  }

  /** Returns all pods that exceed their own limits, or one pod if the node is short of a resource. */
  List<Eviction> check(Instant now) throws IOException {
    var crossed = pressureTracker.update(nodeView.capacities(), now);
    var pods = nodeView.pods();
    terminating.keySet().retainAll(pods.stream().map(Pod::uid).collect(Collectors.toSet()));
    terminating.values().removeIf(pod -> !now.isBefore(pod.until()));
    // A hard threshold cannot wait for a pod that uses its grace period.
    var due = crossed.stream()
        .filter(threshold -> terminating.values().stream().allMatch(pod -> pod.graceful() && !threshold.isSoft()))
        .findFirst();
    var evictions = new ArrayList<Eviction>();
    // Counting files can take long, and a shortage of memory or processes must not wait for it.
    if (due.isPresent() && !isDiskSignal(due.get())) {
      evictionForShortage(due.get()).ifPresent(evictions::add);
    }
    if (evictions.isEmpty()) {
      evictions.addAll(evictionsForLimits(pods));
    }
    if (evictions.isEmpty() && due.isPresent() && isDiskSignal(due.get())) {
      evictionForShortage(due.get()).ifPresent(evictions::add);
    }
    evictions.forEach(eviction -> terminating.put(eviction.podUid(),
        new Terminating(now.plus(eviction.graceMax()).plus(CLEANUP_TIMEOUT), eviction.graceMax().isPositive())));
    return evictions;
  }

  Set<Pressure> pressures(Instant now) {
    return pressureTracker.pressures(now);
  }

  private static boolean isDiskSignal(Threshold threshold) {
    return threshold.resource() != Resource.MEMORY && threshold.resource() != Resource.PROCESSES;
  }

  private List<Eviction> evictionsForLimits(Collection<Pod> pods) {
    var limited = pods.stream()
        .filter(pod -> !terminating.containsKey(pod.uid()))
        .filter(pod -> StorageLimits.applyTo(pod) && !PodPriority.isCritical(pod)).toList();
    var written = limited.isEmpty() ? List.<PodDiskUsage>of() : nodeView.diskUsage(limited);
    var evictions = new ArrayList<Eviction>();
    for (int i = 0; i < written.size(); i++) {
      var pod = limited.get(i);
      try {
        var own = StorageLimits.excess(pod, written.get(i));
        var message = own.isPresent() ? own : nodeView.volumeExcess(pod);
        if (message.isPresent()) {
          evictions.add(new Eviction(pod.uid(), message.get()));
          evicted.of(own.isEmpty() ? VOLUME_LIMIT
              : StorageLimits.exceedsTotal(pod, written.get(i)) ? POD_LIMIT : CONTAINER_LIMIT).increment();
        }
      } catch (IOException | RuntimeException failed) {
        LOG.atWarn().addKeyValue("pod", pod.uid()).log("Failed to check the pod's storage limits: {}",
            failed.toString());
      }
    }
    return evictions;
  }

  private Optional<Eviction> evictionForShortage(Threshold threshold) throws IOException {
    var resource = threshold.resource();
    onReclaim.accept(Victim.resourceName(resource));
    if (isDiskSignal(threshold)) {
      nodeView.reclaimDisk();
    }
    var resourceCapacity = nodeView.capacities().get(resource);
    if (resourceCapacity == null || !threshold.isUnresolved(resourceCapacity)) {
      return Optional.empty();
    }
    var first = Victim.choose(nodeView.candidates(resource), resource);
    first.ifPresent(_ -> evicted.of(Threshold.signal(resource)).increment());
    return first.map(victim -> new Eviction(victim.pod().uid(),
        EvictionText.shortage(threshold, resourceCapacity, victim), grace(victim.pod(), threshold)));
  }

  private Duration grace(Pod pod, Threshold threshold) {
    long own = pod.spec().terminationGracePeriodSeconds().orElse(DEFAULT_GRACE_SECONDS);
    return Duration.ofSeconds(Math.clamp(own, 0, policy.podGraceMax(threshold).toSeconds()));
  }
}
