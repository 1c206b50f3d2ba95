package dev.keelson.agent.runtime;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.lifecycle.TrackedPod;
import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.agent.runtime.container.Sandbox;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/** A pod in the container runtime. Owned by the loop. */
final class RuntimePod extends TrackedPod {
  final PodTasks lane;

  /** Belongs to whatever runs in the lane, not to the loop. */
  Optional<Sandbox> sandbox = Optional.empty();

  /** Empty while there is none. */
  String sandboxId = "";

  /** How many were made: attempts count from 0. */
  int sandboxes;

  /** How often in a row the runtime has failed to create one. Belongs to the lane. */
  int sandboxRefusals;

  /** The ids of containers that ran before this process started and that the pod's status does not contain, by name. */
  final Map<String, String> found = new HashMap<>();

  /** The ids of those that run, by name. */
  final Map<String, String> running = new HashMap<>();

  /** The container that runs, but whose postStart hook has not ended. */
  Optional<Starting> starting = Optional.empty();

  /** The ids of containers that have been asked to stop. Also used in the lane. */
  final Set<String> stopping = ConcurrentHashMap.newKeySet();

  /** By the ids of sidecars whose preStop hook was begun before their turn to stop: opens when it is through. */
  final Map<String, CountDownLatch> preStops = new HashMap<>();

  /** The newest attempt of each that has a log, by name: its log is called so. */
  final Map<String, Integer> attempts = new HashMap<>();

  /** The API has the pod no more. */
  boolean isGone;

  /**
   * A container during its postStart hook.
   *
   * @param killAt {@link Instant#MAX} until it is asked to stop
   */
  record Starting(ContainerSpec container, String id, Instant killAt) {}

  RuntimePod(ObjectNode pod, PodRun run, PodTasks lane) {
    super(pod, run);
    this.lane = lane;
  }
}
