package dev.keelson.orchestrator.controller.daemon;

import static java.util.Comparator.comparing;

import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.time.Instant;
import java.util.Comparator;

/** A pod that belongs to a daemon set. */
record DaemonPod(Pod object) {
  static final String HASH = "controller-revision-hash";

  /** Orders the pods of a node so that the one to keep comes first. */
  static final Comparator<DaemonPod> OLDEST_FIRST = comparing((DaemonPod pod) -> !pod.isScheduled())
      .thenComparing(pod -> pod.object.metadata().creationTimestamp().orElse(Instant.MAX))
      .thenComparing(DaemonPod::name);

  String name() {
    return object.name();
  }

  /** The node that it runs on or was created for; empty for a pod that this controller has not created. */
  String node() {
    var assigned = object.spec().nodeName();
    return assigned.isEmpty() ? targetNode() : assigned;
  }

  private String targetNode() {
    var terms = object.spec().affinity().nodeAffinity()
        .requiredDuringSchedulingIgnoredDuringExecution().nodeSelectorTerms();
    return terms.stream().flatMap(term -> term.matchFields().stream())
        .filter(field -> field.key().equals("metadata.name") && field.values().size() == 1)
        .map(field -> field.values().getFirst()).findFirst().orElse("");
  }

  boolean isScheduled() {
    return !object.spec().nodeName().isEmpty();
  }

  boolean hasRevision(String hash) {
    return object.label(HASH).equals(hash);
  }

  boolean isDeleting() {
    return object.isDeleting();
  }

  boolean hasFailed() {
    return object.status().phase() == PodPhase.FAILED;
  }

  boolean hasSucceeded() {
    return object.status().phase() == PodPhase.SUCCEEDED;
  }

  boolean isReady() {
    return Pods.isReady(object);
  }

  boolean isAvailable(long minReadySeconds, Instant now) {
    return Pods.isAvailable(object, minReadySeconds, now);
  }
}
