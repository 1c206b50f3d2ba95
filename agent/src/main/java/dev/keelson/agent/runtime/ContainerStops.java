package dev.keelson.agent.runtime;

import dev.keelson.agent.pod.PodStateMachine;
import dev.keelson.agent.pod.hook.HookFailure;
import dev.keelson.agent.pod.probe.Prober;
import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.agent.runtime.PodThreads.Work;
import dev.keelson.agent.runtime.RuntimeContainer.Active;
import dev.keelson.agent.runtime.RuntimeContainer.Running;
import dev.keelson.agent.runtime.container.ContainerOperations;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.orchestrator.pod.StopDelay;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/**
 * Stops containers, after their preStop hooks. The worker "pod lifecycle" owns it; blocking calls run on
 * {@link PodThreads}.
 */
final class ContainerStops {
  /** A force-deleted pod gets this long for its preStop hooks, and again after SIGTERM. */
  static final Duration GRACE_FORCED = Duration.ofSeconds(2);
  /** Kubelet's reason for the event about a container or sandbox that could not be stopped. */
  static final String FAILED_KILL = "FailedKillPod";
  private static final Duration RETRY = Duration.ofSeconds(5);

  private final ContainerOperations containers;
  private final Prober prober;
  private final SignalSender signalSender;
  private final PodThreads threads;

  ContainerStops(ContainerOperations containers, Prober prober, SignalSender signalSender, PodThreads threads) {
    this.containers = containers;
    this.prober = prober;
    this.signalSender = signalSender;
    this.threads = threads;
  }

  /** Returns the task that stops a container. May be called again with a shorter grace period. */
  Work stopTask(RuntimePod pod, Active container, Duration grace) {
    var id = container.id();
    prober.keepOnlyReadiness(id);
    var object = pod.pod();
    var address = pod.run().address();
    var time = withTimeForHook(object, grace);
    var hook = container.preStop().claim();
    var definition = StopDelay.applyTo(container.spec().definition(), object);
    return () -> {
      try {
        switch (hook) {
          case PreStopHook.Pending _ ->
              containers.stopWithHook(object, definition, id, address, time, hookWarner(pod, container.spec()));
          case PreStopHook.Early(var finished) -> containers.stopAfterHook(finished, id, time);
          case PreStopHook.Claimed _ -> containers.stopWithoutHook(id, grace);
        }
      } catch (CriFailure failed) {
        signalSender.warn(pod, container.spec(), FAILED_KILL, "Failed to stop container: " + failed.textWithCode());
        signalSender.postDelayed(RETRY, () -> stopAgain(pod, container, grace));
      }
    };
  }

  /** Returns the task that kills a container, without its preStop hook. */
  Work killTask(RuntimePod pod, Active container) {
    prober.keepOnlyReadiness(container.id());
    var _ = container.preStop().claim();
    return () -> {
      try {
        containers.kill(container.id());
      } catch (CriFailure failed) {
        signalSender.warn(pod, container.spec(), FAILED_KILL, "Failed to kill container: " + failed.textWithCode());
        signalSender.postDelayed(RETRY, () -> stopAgain(pod, container, Duration.ZERO));
      }
    };
  }

  /** Retries a failed stop, which the state machine requests only once. The periodic check notices the exit. */
  private void stopAgain(RuntimePod pod, Active container, Duration grace) {
    if (pod.active(container.spec().name()).filter(now -> now.id().equals(container.id())).isPresent()) {
      threads.start(stopTask(pod, container, grace));
    }
  }

  /** Extends a short grace period for the preStop hook, unless the pod's spec sets it to zero. */
  private static Duration withTimeForHook(Pod pod, Duration grace) {
    boolean zeroGrace = pod.spec().terminationGracePeriodSeconds().orElse(1) == 0;
    return zeroGrace || grace.compareTo(GRACE_FORCED) > 0 ? grace : GRACE_FORCED;
  }

  Consumer<HookFailure> hookWarner(RuntimePod pod, ContainerSpec container) {
    return failed -> signalSender.warn(pod, container, failed.reason(), failed.summary());
  }

  /** If the pod is terminating, stops liveness probes, aborts a start, and runs the sidecars' preStop hooks. */
  void advanceTermination(RuntimePod pod) {
    if (pod.isDeleted()) {
      interruptStart(pod, signalSender.now());
      return;
    }
    pod.run().killAt().ifPresent(killAt -> {
      pod.running().forEach(running -> prober.keepOnlyReadiness(running.id()));
      interruptStart(pod, killAt);
      runEarlyHooks(pod, killAt);
    });
  }

  /** A pod that is terminating does not wait for a postStart hook: the hook ends with its container. */
  private void interruptStart(RuntimePod pod, Instant killAt) {
    pod.starting().filter(starting -> starting.killAt().map(killAt::isBefore).orElse(true)).ifPresent(starting -> {
      pod.put(starting.spec().name(), starting.stoppedAt(killAt));
      var stop = stopTask(pod, starting, Duration.between(signalSender.now(), killAt));
      threads.start(stop);
    });
  }

  private void runEarlyHooks(RuntimePod pod, Instant killAt) {
    for (var container : PodStateMachine.earlyPreStopHooks(pod.run())) {
      pod.running(container.name()).ifPresent(running -> runEarlyHook(pod, running, killAt));
    }
  }

  private void runEarlyHook(RuntimePod pod, Running running, Instant killAt) {
    var finished = new CountDownLatch(1);
    if (!running.preStop().claimEarly(finished)) {
      return;
    }
    var object = pod.pod();
    var container = running.spec();
    var id = running.id();
    var address = pod.run().address();
    var grace = withTimeForHook(object, Duration.between(signalSender.now(), killAt));
    threads.start(() -> containers.preStop(object, container.definition(), id, address, grace,
        hookWarner(pod, container)),
        finished::countDown);
  }

  /**
   * Stops the containers of a pod that the API no longer has. Such a pod was deleted with a grace period of zero, which
   * replaces any longer one.
   *
   * @return the task that waits until all have exited
   */
  Work stopAll(RuntimePod pod) {
    advanceTermination(pod);
    runEarlyHooks(pod, signalSender.now());
    var groups = new ArrayList<List<Work>>();
    for (var group : PodStateMachine.forcedStopOrder(pod.run())) {
      var stops = new ArrayList<Work>();
      for (var container : group) {
        pod.running(container.name()).ifPresent(running -> {
          pod.deactivate(container.name());
          prober.stopProbing(running.id());
          stops.add(stopTask(pod, running, Duration.ZERO));
        });
      }
      groups.add(stops);
    }
    var ended = new CountDownLatch(1);
    threads.start(() -> {
      for (var stops : groups) {
        threads.runAll(stops);
      }
    }, ended::countDown);
    return ended::await;
  }
}
