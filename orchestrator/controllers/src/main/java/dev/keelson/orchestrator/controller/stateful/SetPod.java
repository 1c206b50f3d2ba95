package dev.keelson.orchestrator.controller.stateful;

import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.time.Instant;
import java.util.OptionalInt;

/** A pod that belongs to a stateful set. */
record SetPod(Pod object) {
  static final String REVISION = "controller-revision-hash";
  static final String NAME = "statefulset.kubernetes.io/pod-name";
  static final String INDEX = "apps.kubernetes.io/pod-index";

  String name() {
    return object.name();
  }

  /** Parses the ordinal from a pod's name; empty if the name does not fit the set. */
  static OptionalInt ordinal(String set, String pod) {
    if (!pod.startsWith(set + "-")) {
      return OptionalInt.empty();
    }
    try {
      var text = pod.substring(set.length() + 1);
      int ordinal = Integer.parseInt(text);
      return ordinal >= 0 && text.equals(Integer.toString(ordinal)) ? OptionalInt.of(ordinal) : OptionalInt.empty();
    } catch (NumberFormatException notANumber) {
      return OptionalInt.empty();
    }
  }

  String revision() {
    return object.label(REVISION);
  }

  boolean isPending() {
    return object.status().phase() == PodPhase.PENDING;
  }

  boolean isTerminating() {
    return object.isDeleting();
  }

  boolean hasEnded() {
    return PodPhases.isTerminal(object);
  }

  boolean hasFailed() {
    return object.status().phase() == PodPhase.FAILED;
  }

  boolean isRunningAndReady() {
    return object.status().phase() == PodPhase.RUNNING && Pods.isReady(object);
  }

  boolean isAvailable(long minReadySeconds, Instant now) {
    return isRunningAndReady() && Pods.isAvailable(object, minReadySeconds, now);
  }

  boolean isHealthy() {
    return isRunningAndReady() && !isTerminating();
  }

  /** Whether the pod's pod-name label is correct. */
  boolean hasNameLabel() {
    return object.label(NAME).equals(name());
  }
}
