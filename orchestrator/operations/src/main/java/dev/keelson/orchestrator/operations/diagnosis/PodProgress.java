package dev.keelson.orchestrator.operations.diagnosis;

import dev.keelson.orchestrator.operations.diagnosis.finding.ConsoleTab;
import dev.keelson.orchestrator.operations.diagnosis.finding.Facts;
import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.Ref;
import dev.keelson.orchestrator.operations.diagnosis.workload.PodCauses;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.scheduler.explain.Explanation;
import dev.keelson.orchestrator.scheduler.explain.Explanation.State;
import dev.keelson.orchestrator.status.Remedy;
import dev.keelson.orchestrator.status.Remedy.Target;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.util.List;

/** Explains a pod that no longer waits for the scheduler, using its findings, even those within their grace period. */
final class PodProgress {
  private PodProgress() {}

  static Explanation explain(Pod pod, Facts facts) {
    if (pod.isDeleting()) {
      var finalizers = pod.metadata().finalizers();
      return of(State.WAITING, "This pod is being deleted", finalizers.isEmpty()
          ? "It is removed when its node has stopped its containers."
          : "It is removed when these finalizers are done: " + String.join(", ", finalizers) + ".");
    }
    var status = pod.status();
    if (status.phase() == PodPhase.SUCCEEDED) {
      return of(State.FINE, "This pod has completed", "All containers exited with code 0.");
    }
    var causes = PodCauses.of(pod, facts);
    if (causes.isEmpty()) {
      return of(State.FINE, status.isTrue("Ready") ? "This pod is running and ready" : "This pod is finishing",
          "It runs on " + pod.spec().nodeName() + ".");
    }
    boolean blocked = causes.stream()
        .anyMatch(cause -> cause.severity() == Finding.Severity.ERROR && !cause.isPending(facts.now()));
    var details = status.phase() == PodPhase.FAILED && status.hasMessage() ? List.of(status.message())
        : causes.stream().map(Finding::cause).distinct().toList();
    return Explanation.of(blocked ? State.BLOCKED : State.WAITING, headline(pod, blocked), details,
        causes.stream().map(cause -> remedy(pod, cause)).distinct().toList());
  }

  private static String headline(Pod pod, boolean blocked) {
    var status = pod.status();
    var node = pod.spec().nodeName();
    return switch (status.phase()) {
      case FAILED -> "This pod has failed";
      case RUNNING -> blocked ? "This pod is failing"
          : status.isTrue("Ready") ? "This pod is ready after a restart" : "This pod is running, but is not ready";
      default -> blocked ? "This pod cannot start"
          : node + (Containers.statuses(status).isEmpty() ? " has not reported on this pod yet"
              : " is starting this pod");
    };
  }

  /** Points the remedy at the pod if its spec may have to change, and otherwise at its node. */
  private static Remedy remedy(Pod pod, Finding cause) {
    boolean onNode = cause.look().equals(ConsoleTab.why(Ref.of(Pod.TYPE, pod))) && !PodPhases.isTerminal(pod);
    return Remedy.of(cause.remedy(),
        onNode ? new Target("Node", "", pod.spec().nodeName()) : new Target("Pod", pod.namespace(), pod.name()));
  }

  private static Explanation of(State state, String headline, String detail) {
    return Explanation.of(state, headline, List.of(detail), List.of());
  }
}
