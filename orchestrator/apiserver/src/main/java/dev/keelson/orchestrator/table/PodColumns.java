package dev.keelson.orchestrator.table;

import dev.keelson.orchestrator.pod.ReadinessGates;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodIP;
import dev.keelson.orchestrator.types.core.v1.PodTemplate;

/** The columns of pods. */
public final class PodColumns {
  public static final TableConverter POD = Columns.named(Pod::of)
      .text("Ready", pod -> PodState.of(pod).ready())
      .text("Status", pod -> PodState.of(pod).reason())
      .timed("Restarts", (pod, now) -> PodState.of(pod).restarts(now))
      .age()
      .text("IP", PodColumns::address).wide()
      .text("Node", Cells.NONE, pod -> pod.spec().nodeName()).wide()
      .text("Nominated Node", Cells.NONE, pod -> pod.status().nominatedNodeName()).wide()
      .text("Readiness Gates", PodColumns::gates).wide().table();
  public static final TableConverter POD_TEMPLATE = Columns.named(PodTemplate::of)
      .text("Containers", template -> Cells.joined(template.template().spec().containers(), Container::name))
      .text("Images", template -> Cells.joined(template.template().spec().containers(), Container::image))
      .text("Pod Labels", template -> Cells.labels(template.template().metadata().labels())).table();

  private PodColumns() {}

  private static String address(Pod pod) {
    var first = pod.status().podIPs().stream().findFirst().map(PodIP::ip).orElse("");
    return first.isEmpty() ? Cells.or(pod.status().podIP(), Cells.NONE) : first;
  }

  private static String gates(Pod pod) {
    var gates = pod.spec().readinessGates();
    if (gates.isEmpty()) {
      return Cells.NONE;
    }
    return (gates.size() - ReadinessGates.unmet(pod).size()) + "/" + gates.size();
  }
}
