package dev.keelson.agent.pod.status;

import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.resize.PodResize;
import dev.keelson.agent.pod.resize.PodSize;
import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.time.Instant;
import java.util.List;

/** Adds the sizes of a pod and of its containers to its status, and the conditions of a resize. */
public final class ResizeStatus {
  /** These conditions are removed when they no longer hold. */
  public static final List<String> CONDITIONS = List.of(PodResize.PENDING, PodResize.IN_PROGRESS);

  private ResizeStatus() {}

  /**
   * Changes {@code status}, which {@link PodStatuses} has written.
   *
   * @param pod the pod with its allocated size
   * @param before the previously reported status
   */
  public static void addTo(PodStatus status, PodResize resize, PodRun run, Pod pod, PodStatus before, Instant now) {
    if (run.wasRejected()) {
      return;
    }
    status.initContainerStatuses().forEach(each -> addContainerSize(each, resize, run));
    status.containerStatuses().forEach(each -> addContainerSize(each, resize, run));
    addPodSize(status, resize, pod);
    if (!run.hasEnded()) {
      var conditions = new ConditionList(status.editConditions(), before, now);
      resize.pending().ifPresent(pending -> conditions.add(
          PodResize.PENDING, true, pending.why().reason(), pending.why().message(), pending.generation()));
      resize.progress().ifPresent(progress -> conditions.add(PodResize.IN_PROGRESS, true,
          progress.error().isPresent() ? "Error" : "", progress.error().orElse(""), progress.generation()));
    }
  }

  /** Even empty {@code resources} are reported: they tell the API server that this node can resize. */
  private static void addContainerSize(ContainerStatus status, PodResize resize, PodRun run) {
    var name = status.name();
    var requests = resize.allocated().container(name).requests();
    if (!requests.isEmpty()) {
      status.setAllocatedResources(requests);
    }
    run.containers().stream().filter(each -> each.name().equals(name)).findFirst()
        .ifPresent(container -> status.setResources(resize.actuated(container).container(name)));
  }

  /** Omits the pod's overhead, which readers add themselves. */
  private static void addPodSize(PodStatus status, PodResize resize, Pod pod) {
    var allocated = PodAmounts.bareRequests(pod.spec());
    if (!allocated.isEmpty()) {
      status.setAllocatedResources(allocated.byName());
    }
    boolean same = resize.actuated().equals(resize.allocated());
    var spec = (same ? pod : resize.actuated().applyTo(pod)).spec();
    var limited = PodSize.RESIZABLE.stream().filter(each -> PodAmounts.cgroupLimit(spec, each).isPresent()).toList();
    var limits =
        PodAmounts.limitsOf(spec).withDefaults(limited.isEmpty() ? Amounts.NONE : PodAmounts.bareLimits(spec)
            .only(limited));
    var requests =
        PodAmounts.requestsOf(spec)
        .withDefaults((same ? allocated : PodAmounts.bareRequests(spec)).only(PodSize.RESIZABLE));
    if (!limits.isEmpty() || !requests.isEmpty()) {
      status.editResources().setLimits(limits.byName()).setRequests(requests.byName()).omitEmpty();
    }
  }
}
