package dev.keelson.orchestrator.flow;

import dev.keelson.serving.metrics.Durations;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The metrics of one FlowSchema in one level. Guarded by the dispatcher's lock. */
final class FlowCounts {
  /** kube-apiserver's buckets. */
  private static final List<Double> BOUNDS_SECONDS =
      List.of(0.0, 0.005, 0.02, 0.05, 0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0, 15.0, 30.0);

  final Map<Verdict, Long> rejected = new EnumMap<>(Verdict.class);
  final Durations waitsOfAdmitted = new Durations(BOUNDS_SECONDS);
  final Durations waitsOfRejected = new Durations(BOUNDS_SECONDS);
  final Durations executions = new Durations(BOUNDS_SECONDS);
  long dispatched;
  int waiting;
  int executing;
  int seats;
}
