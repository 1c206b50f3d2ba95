package dev.keelson.agent.pod.resize;

import dev.keelson.agent.pod.Action;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;

/** The events of a resize, with kubelet's reasons and messages. */
public final class ResizeEvents {
  private ResizeEvents() {}

  public static Action started(Pod pod, long generation) {
    return event("ResizeStarted", "started", pod, generation, "");
  }

  public static Action completed(Pod pod, long generation) {
    return event("ResizeCompleted", "completed", pod, generation, "");
  }

  public static Action failed(Pod pod, long generation, String error) {
    return event("ResizeError", "error", pod, generation, error);
  }

  public static Action pending(Pod pod, long generation, PendingResize pending) {
    return event("Resize" + pending.reason(), pending.reason(), pod, generation, pending.message());
  }

  private static Action event(String reason, String state, Pod pod, long generation, String error) {
    var sizes = PodSpec.empty();
    var size = PodSize.of(pod);
    if (!size.pod().isEmpty()) {
      sizes.setResources(size.pod());
    }
    pod.spec().initContainers().forEach(each -> sizes.editInitContainers().add(sized(each.name(), size)));
    pod.spec().containers().forEach(each -> sizes.editContainers().add(sized(each.name(), size)));
    var summary = sizes.tree().put("generation", generation);
    if (!error.isEmpty()) {
      summary.put("error", error);
    }
    return new Action.RecordEvent(!error.isEmpty(), reason, "Pod resize " + state + ": " + summary, "");
  }

  private static Container sized(String name, PodSize size) {
    return Container.empty().setName(name).setResources(size.container(name));
  }
}
