package dev.keelson.agent.runtime;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.PodMachine;
import dev.keelson.agent.pod.hook.HookFailure;
import dev.keelson.agent.pod.probe.Prober;
import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.agent.runtime.container.ContainerWork;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Stops containers, after their preStop hooks. Owned by the loop; what blocks runs elsewhere. */
final class ContainerStops {
  /** What a pod has that was deleted by force: this long for its hooks, and again after the signal. */
  static final Duration GRACE_FORCED = Duration.ofSeconds(2);

  private final ContainerWork containers;
  private final Prober prober;
  private final SignalSender signalSender;
  private final Executor threads;

  ContainerStops(ContainerWork containers, Prober prober, SignalSender signalSender, Executor threads) {
    this.containers = containers;
    this.prober = prober;
    this.signalSender = signalSender;
    this.threads = threads;
  }

  /** Returns the task that stops a container. It may be asked for again, with less time. */
  PodTasks.Work stop(RuntimePod pod, ContainerSpec container, String id, Duration grace) {
    prober.ending(id);
    boolean first = pod.stopping.add(id);
    var hook = pod.preStops.get(id);
    var object = pod.pod();
    var address = pod.run().address();
    var time = withTimeForHook(object, grace);
    return () -> {
      if (hook != null) {
        containers.endAfter(hook, id, time);
      } else if (first) {
        containers.halt(object, container.json(), id, address, time, warning(pod, container));
      } else {
        containers.end(id, grace); // It has less time now; its hook runs already, or has run.
      }
    };
  }

  /** Only a pod that asks for no grace period at all does without its hooks. */
  private static Duration withTimeForHook(ObjectNode pod, Duration grace) {
    boolean wantsNone = pod.path("spec").path("terminationGracePeriodSeconds").asLong(1) == 0;
    return wantsNone || grace.compareTo(GRACE_FORCED) > 0 ? grace : GRACE_FORCED;
  }

  Consumer<HookFailure> warning(RuntimePod pod, ContainerSpec container) {
    return failed -> signalSender.warn(pod, container, failed.reason(), failed.summary());
  }

  /** If the pod is terminating, does what cannot wait until the state machine stops each container. */
  void follow(RuntimePod pod) {
    if (pod.isGone) {
      interruptStart(pod, signalSender.now());
      return;
    }
    pod.run().killAt().ifPresent(killAt -> {
      pod.running.values().forEach(prober::ending);
      interruptStart(pod, killAt);
      runEarlyHooks(pod, killAt);
    });
  }

  /** A pod that is terminating does not wait for a postStart hook: the hook ends with its container. */
  private void interruptStart(RuntimePod pod, Instant killAt) {
    pod.starting.filter(starting -> killAt.isBefore(starting.killAt())).ifPresent(starting -> {
      pod.starting = Optional.of(new RuntimePod.Starting(starting.container(), starting.id(), killAt));
      var stop = stop(pod, starting.container(), starting.id(), Duration.between(signalSender.now(), killAt));
      threads.execute(() -> PodTasks.run(stop));
    });
  }

  private void runEarlyHooks(RuntimePod pod, Instant killAt) {
    for (var container : PodMachine.earlyPreStopHooks(pod.run())) {
      var id = pod.running.get(container.name());
      if (id != null && !pod.stopping.contains(id) && !pod.preStops.containsKey(id)) {
        runPreStop(pod, container, id, withTimeForHook(pod.pod(), Duration.between(signalSender.now(), killAt)));
      }
    }
  }

  private void runPreStop(RuntimePod pod, ContainerSpec container, String id, Duration grace) {
    var object = pod.pod();
    var address = pod.run().address();
    var through = new CountDownLatch(1);
    pod.preStops.put(id, through);
    threads.execute(() -> {
      PodTasks.run(() -> containers.preStop(object, container.json(), id, address, grace, warning(pod, container)));
      through.countDown();
    });
  }

  /**
   * Stops the containers of a pod that the API no longer has. Such a pod was deleted with a grace period
   * of zero, which replaces any longer one.
   *
   * @return the task that waits until all have ended
   */
  PodTasks.Work stopAll(RuntimePod pod) {
    follow(pod);
    runEarlyHooks(pod, signalSender.now());
    var groups = new ArrayList<List<PodTasks.Work>>();
    for (var group : PodMachine.forcedStopOrder(pod.run())) {
      var stops = new ArrayList<PodTasks.Work>();
      for (var container : group) {
        var id = pod.running.remove(container.name());
        if (id != null) {
          prober.end(id);
          stops.add(stop(pod, container, id, Duration.ZERO));
        }
      }
      groups.add(stops);
    }
    var ended = new CountDownLatch(1);
    threads.execute(() -> {
      groups.forEach(stops -> PodTasks.run(() -> PodTasks.runAll(stops, threads)));
      ended.countDown();
    });
    return ended::await;
  }
}
