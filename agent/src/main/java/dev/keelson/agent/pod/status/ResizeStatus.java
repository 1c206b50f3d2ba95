package dev.keelson.agent.pod.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.resize.PodResize;
import dev.keelson.agent.pod.resize.PodSize;
import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.pod.PodAmounts;
import java.time.Instant;
import java.util.List;

/** Adds the sizes of a pod and of its containers to its status, and the conditions of a resize. */
public final class ResizeStatus {
  /** These conditions are removed when they no longer hold. */
  public static final List<String> CONDITIONS = List.of(PodResize.PENDING, PodResize.IN_PROGRESS);

  private ResizeStatus() {}

  /**
   * Changes {@code status}, which {@link PodStatus} has written.
   *
   * @param pod with its allocated size
   * @param before what was reported before
   */
  public static void addTo(
      ObjectNode status, PodResize resize, PodRun run, ObjectNode pod, JsonNode before, Instant now) {
    if (run.isStillborn()) {
      return;
    }
    for (var list : List.of("initContainerStatuses", "containerStatuses")) {
      status.path(list).forEach(each -> container((ObjectNode) each, resize, run));
    }
    pod(status, resize, pod);
    if (!run.hasEnded()) {
      var conditions = new ConditionList(status.withArrayProperty("conditions"), before, now);
      resize.pending().ifPresent(pending -> conditions.add(
          PodResize.PENDING, true, pending.why().reason(), pending.why().message(), pending.generation()));
      resize.progress().ifPresent(progress -> conditions.add(PodResize.IN_PROGRESS, true,
          progress.error().isPresent() ? "Error" : "", progress.error().orElse(""), progress.generation()));
    }
  }

  /** Even empty {@code resources} are reported: they tell the API server that this node can resize. */
  private static void container(ObjectNode status, PodResize resize, PodRun run) {
    var name = status.path("name").asText();
    setUnlessEmpty(status, "allocatedResources", resize.allocated().container(name).path("requests"));
    run.containers().stream().filter(each -> each.name().equals(name)).findFirst()
        .ifPresent(container -> status.set("resources", resize.actuated(container).container(name)));
  }

  /** Without the pod's overhead, which readers add themselves. */
  private static void pod(ObjectNode status, PodResize resize, ObjectNode pod) {
    var allocated = PodAmounts.bareRequests(pod.path("spec"));
    setUnlessEmpty(status, "allocatedResources", allocated.tree());
    boolean same = resize.actuated().equals(resize.allocated());
    var spec = (same ? pod : resize.actuated().applyTo(pod)).path("spec");
    var limited = PodSize.RESIZABLE.stream().filter(each -> PodAmounts.cgroupLimit(spec, each).isPresent()).toList();
    var resources = status.objectNode();
    setUnlessEmpty(resources, "limits", PodAmounts.limitsOf(spec).over(
        limited.isEmpty() ? Amounts.NONE : PodAmounts.bareLimits(spec).only(limited)).tree());
    setUnlessEmpty(resources, "requests", PodAmounts.requestsOf(spec).over(
        (same ? allocated : PodAmounts.bareRequests(spec)).only(PodSize.RESIZABLE)).tree());
    setUnlessEmpty(status, "resources", resources);
  }

  private static void setUnlessEmpty(ObjectNode owner, String field, JsonNode value) {
    if (!value.isEmpty()) {
      owner.set(field, value);
    }
  }
}
