package dev.keelson.orchestrator.scheduler.plugin;

import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import java.util.List;

/** Scores feasible nodes for a pod. Implementations must be immutable. */
public interface Score {
  long MAX_SCORE = 100;

  /** Returns the plugin's name in a KubeSchedulerConfiguration. */
  String name();

  /** Returns a score from 0 to {@value #MAX_SCORE} for each node, in order; an empty array to skip this plugin. */
  long[] of(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot);
}
