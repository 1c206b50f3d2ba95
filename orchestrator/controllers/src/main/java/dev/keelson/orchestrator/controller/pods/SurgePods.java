package dev.keelson.orchestrator.controller.pods;

import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes surge pods: extra pods of a ReplicaSet, each created to replace another. A surge pod counts as a replica
 * from the moment that the other one terminates, so neither the set's size nor its status changes during a move.
 */
public final class SurgePods {
  /** The annotation on a surge pod with the UID of the pod that it replaces. */
  public static final String REPLACES = "keelson.dev/replaces";

  /** After this time a surge pod counts anyway, so that its set removes the surplus of an abandoned move. */
  private static final Duration LIFETIME = Duration.ofMinutes(15);

  private SurgePods() {}

  /** Returns the active sibling that the pod is to replace. */
  public static Optional<Pod> replaced(Pod pod, List<Pod> siblings) {
    var uid = pod.annotation(REPLACES);
    return uid.isEmpty() ? Optional.empty()
        : siblings.stream().filter(other -> other.uid().equals(uid) && Pods.isActive(other)).findAny();
  }

  /** How much longer the pod does not count as a replica; empty if it counts. */
  public static Optional<Duration> timeLeft(Pod pod, List<Pod> siblings, Instant now) {
    return replaced(pod, siblings).flatMap(_ -> pod.metadata().creationTimestamp())
        .map(created -> Duration.between(now, created.plus(LIFETIME))).filter(Duration::isPositive);
  }
}
