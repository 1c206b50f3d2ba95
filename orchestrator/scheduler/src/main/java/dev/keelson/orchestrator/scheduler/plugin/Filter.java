package dev.keelson.orchestrator.scheduler.plugin;

import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;

/** Decides which nodes cannot run a pod, and why. Implementations must be immutable. */
public interface Filter {
  /** Returns the plugin's name in a KubeSchedulerConfiguration. */
  String name();

  Preparation prepare(PodInfo pod, Snapshot snapshot);

  /** Whether a change may make a pod that this filter rejected schedulable (a queueing hint). */
  boolean mayHelp(PodInfo pod, Change change);
}
