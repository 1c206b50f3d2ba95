package dev.keelson.agent.stats;

import dev.keelson.agent.cgroup.Usage;
import java.time.Instant;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Writes {@code /metrics/resource}, which autoscalers and {@code kubectl top} use. */
final class ResourceMetricsText {
  private static final double NANOS = 1e9;

  private final MetricsText page;
  private final Usage node;
  private final List<PodSample> pods;

  private ResourceMetricsText(Instant now, Usage node, List<PodSample> pods) {
    this.page = new MetricsText(now);
    this.node = node;
    this.pods = pods;
  }

  static String write(Instant now, Usage node, long nodeSwapBytes, List<PodSample> pods) {
    return new ResourceMetricsText(now, node, pods).write(nodeSwapBytes);
  }

  private String write(long nodeSwapBytes) {
    containers("container_cpu_usage_seconds_total", "counter",
        "Cumulative cpu time consumed by the container in core-seconds", one -> one.usage().cpuNanos() / NANOS);
    containers("container_memory_working_set_bytes", "gauge", "Current working set of the container in bytes",
        one -> one.usage().memory().workingSetBytes());
    containers("container_start_time_seconds", "gauge",
        "Start time of the container since unix epoch in seconds", one -> one.startedAt().getEpochSecond());
    containers("container_swap_usage_bytes", "gauge", "Swap used by the container in bytes",
        one -> one.usage().memory().swapBytes());
    page.family("node_cpu_usage_seconds_total", "counter",
        "Cumulative cpu time consumed by the node in core-seconds");
    page.sample(node.cpuNanos() / NANOS, List.of());
    page.family("node_memory_working_set_bytes", "gauge", "Current working set of the node in bytes");
    page.sample(node.memory().workingSetBytes(), List.of());
    page.family("node_swap_usage_bytes", "gauge", "Swap used on the node in bytes");
    page.sample(nodeSwapBytes, List.of());
    page.family("pod_cpu_usage_seconds_total", "counter", "Cumulative cpu time consumed by the pod in core-seconds");
    pods.forEach(pod -> page.sample(pod.usage().cpuNanos() / NANOS, labels(pod)));
    page.family("pod_memory_working_set_bytes", "gauge", "Current working set of the pod in bytes");
    pods.forEach(pod -> page.sample(pod.usage().memory().workingSetBytes(), labels(pod)));
    page.family("pod_swap_usage_bytes", "gauge", "Swap used by the pod in bytes");
    pods.forEach(pod -> page.sample(pod.usage().memory().swapBytes(), labels(pod)));
    page.family("resource_scrape_error", "gauge",
        "1 if there was an error while getting container metrics, 0 otherwise");
    page.sample(0, List.of());
    return page.toString();
  }

  private void containers(String name, String type, String help, ToDoubleFunction<ContainerSample> metric) {
    page.family(name, type, help);
    for (var pod : pods) {
      pod.containers().stream().filter(container -> !container.isSandbox()).forEach(container -> page.sample(
          metric.applyAsDouble(container),
          List.of("container", container.name(), "namespace", pod.namespace(), "pod", pod.name())));
    }
  }

  private static List<String> labels(PodSample pod) {
    return List.of("namespace", pod.namespace(), "pod", pod.name());
  }
}
