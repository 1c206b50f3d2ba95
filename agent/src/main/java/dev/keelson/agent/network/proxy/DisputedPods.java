package dev.keelson.agent.network.proxy;

import dev.keelson.agent.network.proxy.plan.PodAddress;
import dev.keelson.orchestrator.pod.ReadinessGates;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks the pods of this node that the agent finds ready, although a controller has marked them as not ready because
 * the node was silent. The agent's correction takes seconds to reach the endpoint slices, and never does while the node
 * cannot send. So a mark counts until the API has the agent's own verdict of not ready. Thread-safe.
 */
public final class DisputedPods {
  private final Set<String> marked = new HashSet<>();
  private final Map<String, List<PodAddress>> ready = new HashMap<>();
  private Set<PodAddress> addresses = Set.of();
  private Runnable listener = () -> { };

  /** Records that a controller has marked the pod as not ready. */
  public synchronized void marked(String uid) {
    marked.add(uid);
    publish();
  }

  /** Records that the API has the agent's own verdict that the pod is not ready. */
  public synchronized void settled(String uid) {
    marked.remove(uid);
    publish();
  }

  /** Records a marked pod whose sandbox has outlived the previous agent. That agent's verdict holds until a report. */
  public synchronized void inherited(Pod pod) {
    if (pod.status().isTrue("ContainersReady") && ReadinessGates.unmet(pod).isEmpty()) {
      ready.put(pod.uid(), addresses(pod.uid(), pod.status()));
      marked(pod.uid());
    }
  }

  /** Records the agent's own status of a pod. */
  public synchronized void reported(String uid, PodStatus status) {
    if (status.isTrue("Ready")) {
      ready.put(uid, addresses(uid, status));
    } else {
      ready.remove(uid);
    }
    publish();
  }

  public synchronized void forget(String uid) {
    marked.remove(uid);
    ready.remove(uid);
    publish();
  }

  synchronized Set<PodAddress> addresses() {
    return addresses;
  }

  private static List<PodAddress> addresses(String uid, PodStatus status) {
    return status.podIPs().stream().map(each -> new PodAddress(uid, each.ip())).toList();
  }

  /** Sets the listener for changes of {@link #addresses()}. It must not block. */
  synchronized void onChange(Runnable action) {
    listener = action;
  }

  private void publish() {
    var now = marked.stream().flatMap(uid -> ready.getOrDefault(uid, List.of()).stream())
        .collect(Collectors.toUnmodifiableSet());
    if (!now.equals(addresses)) {
      addresses = now;
      listener.run();
    }
  }
}
