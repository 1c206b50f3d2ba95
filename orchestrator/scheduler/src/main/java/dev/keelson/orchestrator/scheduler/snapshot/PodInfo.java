package dev.keelson.orchestrator.scheduler.snapshot;

/** Everything that the scheduler needs to know of a pod. */
public record PodInfo(PodId id, PodDemand demand, PodConstraints constraints, PodPlacement placement) {
  public String uid() {
    return id.uid();
  }

  public int priority() {
    return placement.priority();
  }

  public PodInfo on(String node) {
    return new PodInfo(id, demand, constraints, placement.on(node));
  }

  /** The same pod, nominated for a node, or for none if empty. */
  public PodInfo nominatedFor(String node) {
    return new PodInfo(id, demand, constraints, placement.nominatedFor(node));
  }
}
