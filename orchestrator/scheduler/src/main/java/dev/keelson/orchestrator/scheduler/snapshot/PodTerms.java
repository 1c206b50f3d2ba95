package dev.keelson.orchestrator.scheduler.snapshot;

import dev.keelson.orchestrator.scheduler.snapshot.node.Weighted;
import java.util.List;

/** The podAffinity and podAntiAffinity of a pod. */
public record PodTerms(
    List<PodTerm> required, List<Weighted<PodTerm>> preferred,
    List<PodTerm> forbidden, List<Weighted<PodTerm>> avoided) {
  public static final PodTerms NONE = new PodTerms(List.of(), List.of(), List.of(), List.of());

  public boolean hasNoTerms() {
    return required.isEmpty() && preferred.isEmpty() && forbidden.isEmpty() && avoided.isEmpty();
  }
}
