package dev.keelson.agent.runtime.container;

import dev.keelson.agent.pod.environment.NodeResolvers;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.nio.file.Path;
import java.util.List;

/**
 * Settings for running pods.
 *
 * @param pods where each pod has a directory, named by its uid
 * @param logs where each pod has a directory of logs, where kubelet has it
 * @param nodeAddresses the usual one first
 * @param dns where cluster DNS answers; empty for none
 * @param domain of the cluster
 * @param runtimeName as the container runtime calls itself; the ids of containers begin with it
 * @param seccompDefault whether containers without a seccomp profile get the runtime's default
 * @param verifiesPulls whether a pod needs credentials for an image that another pod has pulled with credentials
 */
public record RuntimeSettings(
    Path pods, Path logs, String nodeName, List<String> nodeAddresses, String dns, String domain,
    NodeResolvers resolvers, long memoryBytes, String runtimeName, boolean seccompDefault, boolean verifiesPulls) {
  /** The name of {@link #pullRecords} in the data directory. */
  public static final String PULL_RECORDS = "image-pulls";

  public RuntimeSettings {
    nodeAddresses = List.copyOf(nodeAddresses);
  }

  /** The directory that records which credentials have pulled each image. */
  public Path pullRecords() {
    return pods.resolveSibling(PULL_RECORDS);
  }

  /** The directory with the logs of a pod's containers. */
  public Path logsOf(Pod pod) {
    return logs.resolve(pod.namespace() + "_" + pod.name() + "_" + pod.uid());
  }
}
