package dev.keelson.agent.runtime.container;

import dev.keelson.agent.pod.environment.NodeResolvers;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.nio.file.Path;
import java.util.List;

/**
 * Settings for running pods.
 *
 * @param pods the parent of the pods' directories, which are named by uid
 * @param logs the parent of the pods' log directories, at kubelet's path
 * @param nodeAddresses the node's addresses, the primary first
 * @param dns the address of cluster DNS; empty for none
 * @param domain the cluster domain
 * @param runtimeName the name that the runtime reports, which prefixes container ids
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

  public Path logsOf(Pod pod) {
    return logs.resolve(pod.namespace() + "_" + pod.name() + "_" + pod.uid());
  }
}
