package dev.keelson.agent.runtime;

import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.resize.ResizePlan;
import dev.keelson.agent.pod.resize.ResizeResult;
import dev.keelson.agent.runtime.RuntimeContainer.Running;
import dev.keelson.agent.runtime.container.ResizeOperations;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resizes pods in the container runtime. The worker "pod lifecycle" owns it. Blocking calls are queued in the pod's
 * {@link PodTasks}, so that they are ordered with the starts of containers and with the removal of the pod's cgroup.
 */
final class ResizeActions {
  private static final Logger LOG = LoggerFactory.getLogger(ResizeActions.class);

  private final ResizeOperations work;
  private final SignalSender signalSender;

  ResizeActions(ResizeOperations work, SignalSender signalSender) {
    this.work = work;
    this.signalSender = signalSender;
  }

  void resize(RuntimePod pod, ResizePlan plan, Consumer<ResizeResult> done) {
    var object = pod.pod();
    var ids = pod.running().stream().filter(running -> plan.containers().containsKey(running.spec().name()))
        .collect(Collectors.toMap(running -> running.spec().name(), Running::id));
    pod.tasks.enqueue(() -> {
      var result = pod.taskState.sandbox.isPresent() ? attempt(object, ids)
          : new ResizeResult(Set.of(), Optional.of("the pod's sandbox is not ready"));
      signalSender.postTask(pod, () -> done.accept(result));
    });
  }

  private ResizeResult attempt(Pod pod, Map<String, String> ids) {
    try {
      return work.resize(pod, ids);
    } catch (RuntimeException broken) {
      // Without a result, the pod would never be resized again.
      return new ResizeResult(Set.of(), Optional.of(broken.toString()));
    }
  }

  /** Raises the limits of the pod's cgroup during a resize, because a container starts with the allocated size. */
  void beforeStart(RuntimePod pod) {
    if (pod.resize().progress().isEmpty()) {
      return;
    }
    var object = pod.pod();
    pod.tasks.enqueue(() -> {
      try {
        if (pod.taskState.sandbox.isPresent()) {
          work.widen(object);
        }
      } catch (IOException failed) {
        LOG.atWarn().addKeyValue("pod", object.uid())
            .log("Failed to raise the limits of the pod's cgroup; will retry: {}", failed.toString());
      }
    });
  }

  /**
   * Compares the cgroups of an adopted pod's containers with its status. The status is wrong if the last agent exited
   * during a resize, or was of a release that ignored resizes, or if the store was restored.
   */
  void verify(RuntimePod pod) {
    for (var container : pod.run().containers()) {
      pod.running(container.name()).ifPresent(running -> {
        var expected = pod.resize().actuated(container).applyTo(pod.pod());
        pod.tasks.enqueue(() -> verify(pod, expected, container.name(), running.id()));
      });
    }
  }

  private void verify(RuntimePod pod, Pod expected, String name, String id) {
    try {
      if (work.differs(expected, name, id)) {
        signalSender.postTask(pod, () -> {
          pod.resize().markDrifted(name, pod.generation());
          signalSender.handle(pod, new Signal.Tick());
        });
      }
    } catch (IOException _) {
      // The container has exited, and its cgroup is being removed.
    }
  }
}
