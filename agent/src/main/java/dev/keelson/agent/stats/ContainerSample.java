package dev.keelson.agent.stats;

import dev.keelson.agent.cgroup.IoStats;
import dev.keelson.agent.cgroup.Usage;
import dev.keelson.orchestrator.types.core.v1.Container;
import java.time.Instant;

/**
 * The resource usage of a container at one moment.
 *
 * @param name {@link #SANDBOX} for the container that holds the pod's namespaces
 * @param group the path of its cgroup
 * @param spec the container's spec; absent for a sandbox
 */
record ContainerSample(String name, String id, String group, String image, Instant startedAt, Container spec,
    Usage usage, IoStats transfers) {
  /** The name of the sandbox container, by which dashboards exclude it. */
  static final String SANDBOX = "POD";

  boolean isSandbox() {
    return name.equals(SANDBOX);
  }
}
