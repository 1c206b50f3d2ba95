package dev.keelson.agent.stats;

import dev.keelson.agent.cgroup.Usage;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * A metric that exists for every cgroup.
 *
 * @param labels alternating names and values, in addition to the labels that identify the cgroup
 */
record UsageMetric(String name, String type, String help, List<String> labels, ToDoubleFunction<Usage> value) {
  private static final double NANOS = 1e9;

  static final List<UsageMetric> ALL = List.of(
      new UsageMetric("container_cpu_usage_seconds_total", "counter", "Cumulative cpu time consumed in seconds.",
          List.of("cpu", "total"), usage -> usage.cpuNanos() / NANOS),
      counter("container_cpu_cfs_periods_total", "Number of elapsed enforcement period intervals.",
          usage -> usage.throttling().periods()),
      counter("container_cpu_cfs_throttled_periods_total", "Number of throttled period intervals.",
          usage -> usage.throttling().throttledPeriods()),
      counter("container_cpu_cfs_throttled_seconds_total", "Total time duration the container has been throttled.",
          usage -> usage.throttling().throttledNanos() / NANOS),
      gauge("container_memory_usage_bytes",
          "Current memory usage in bytes, including all memory regardless of when it was accessed",
          usage -> usage.memory().usageBytes()),
      gauge("container_memory_working_set_bytes", "Current working set in bytes.",
          usage -> usage.memory().workingSetBytes()),
      gauge("container_memory_rss", "Size of RSS in bytes.", usage -> usage.memory().rssBytes()),
      gauge("container_memory_cache", "Number of bytes of page cache memory.", usage -> usage.memory().cacheBytes()),
      gauge("container_memory_swap", "Container swap usage in bytes.", usage -> usage.memory().swapBytes()),
      counter("container_oom_events_total", "Count of out of memory events observed for the container",
          Usage::oomKills),
      gauge("container_threads", "Number of threads running inside the container", Usage::pids));

  private static UsageMetric counter(String name, String help, ToDoubleFunction<Usage> value) {
    return new UsageMetric(name, "counter", help, List.of(), value);
  }

  private static UsageMetric gauge(String name, String help, ToDoubleFunction<Usage> value) {
    return new UsageMetric(name, "gauge", help, List.of(), value);
  }
}
