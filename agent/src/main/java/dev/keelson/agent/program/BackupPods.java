package dev.keelson.agent.program;

import dev.keelson.agent.pod.probe.ContainerExec;
import dev.keelson.agent.runtime.CriCommands;
import dev.keelson.agent.runtime.PodNode;
import dev.keelson.agent.runtime.container.PodDependencies;
import dev.keelson.agent.volume.backup.PodControl;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.Closeable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Gives volume backups access to the node's pods. */
record BackupPods(PodNode node, PodDependencies equipment) implements PodControl {
  @Override
  public List<Pod> active() {
    return node.activePods();
  }

  @Override
  public Path cgroup(Pod pod) {
    return equipment.cgroups().directory(pod);
  }

  @Override
  public Map<String, String> containers(Pod pod) {
    return node.runningContainers(pod.uid());
  }

  @Override
  public ContainerExec commands() {
    return new CriCommands(equipment.cri());
  }

  @Override
  public Closeable suspendProbes(Pod pod) {
    return equipment.prober().suspend(pod.uid());
  }
}
