package dev.keelson.agent.stats;

import dev.keelson.agent.cgroup.ContainerResources;
import dev.keelson.agent.cgroup.PressureStalls;
import dev.keelson.agent.cgroup.Usage;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Writes {@code /metrics/cadvisor}: the usage of each cgroup under the names and labels that dashboards use. */
final class CadvisorMetricsText {
  private final MetricsText page;
  private final Instant now;
  private final long processors;
  private final long memoryBytes;
  private final List<PodSample> pods;

  private CadvisorMetricsText(Instant now, long processors, long memoryBytes, List<PodSample> pods) {
    this.page = new MetricsText(now);
    this.now = now;
    this.processors = processors;
    this.memoryBytes = memoryBytes;
    this.pods = pods;
  }

  /** {@code groups} has the usage of the cgroups that belong to no pod, by path. */
  static String write(
      Instant now, long processors, long memoryBytes, Map<String, Usage> groups, List<PodSample> pods) {
    var page = new CadvisorMetricsText(now, processors, memoryBytes, pods);
    page.machine();
    page.usages(groups);
    page.containers();
    page.network();
    return page.page.toString();
  }

  private void machine() {
    page.family("machine_cpu_cores", "gauge", "Number of logical CPU cores.");
    page.sample(processors, List.of());
    page.family("machine_memory_bytes", "gauge", "Amount of memory installed on the machine.");
    page.sample(memoryBytes, List.of());
    page.family("container_scrape_error", "gauge",
        "1 if there was an error while getting container metrics, 0 otherwise");
    page.sample(0, List.of());
  }

  private void usages(Map<String, Usage> groups) {
    var rows = new LinkedHashMap<List<String>, Usage>();
    groups.forEach((path, usage) -> rows.put(labels("", path, "", "", "", ""), usage));
    for (var pod : pods) {
      rows.put(labels("", pod.group(), "", "", pod.namespace(), pod.name()), pod.usage());
      pod.containers().forEach(container -> rows.put(labels(pod, container), container.usage()));
    }
    for (var metric : UsageMetric.ALL) {
      page.family(metric.name(), metric.type(), metric.help());
      rows.forEach((labels, usage) -> page.sample(metric.value().applyAsDouble(usage), and(labels, metric.labels())));
    }
    page.family("container_memory_failures_total", "counter", "Cumulative count of memory allocation failures.");
    rows.forEach((labels, usage) -> {
      var memory = usage.memory();
      page.sample(memory.pageFaults(), and(labels, List.of("failure_type", "pgfault", "scope", "hierarchy")));
      page.sample(memory.majorPageFaults(), and(labels, List.of("failure_type", "pgmajfault", "scope", "hierarchy")));
    });
    for (var resource : List.of("cpu", "memory", "io")) {
      stalls(rows, resource, "stalled", "all tasks", PressureStalls::full);
      stalls(rows, resource, "waiting", "some tasks", PressureStalls::some);
    }
  }

  private void stalls(
      Map<List<String>, Usage> rows, String resource, String kind, String who,
      Function<PressureStalls, PressureStalls.Share> share) {
    var measured = rows.entrySet().stream().filter(row -> row.getValue().stalls().containsKey(resource)).toList();
    if (!measured.isEmpty()) {
      page.family("container_pressure_" + resource + "_" + kind + "_seconds_total", "counter",
          "Total time in which " + who + " of the container waited for " + resource + ".");
    }
    for (var row : measured) {
      var stalls = Objects.requireNonNull(row.getValue().stalls().get(resource));
      page.sample(share.apply(stalls).totalMicros() / 1e6, row.getKey());
    }
  }

  private void containers() {
    container("container_start_time_seconds", "gauge", "Start time of the container since unix epoch in seconds.",
        container -> container.startedAt().getEpochSecond());
    container("container_last_seen", "gauge", "Last time a container was seen by the exporter",
        _ -> now.getEpochSecond());
    container("container_fs_reads_bytes_total", "counter", "Cumulative count of bytes read",
        container -> container.transfers().readBytes());
    container("container_fs_writes_bytes_total", "counter", "Cumulative count of bytes written",
        container -> container.transfers().writtenBytes());
    container("container_fs_reads_total", "counter", "Cumulative count of reads completed",
        container -> container.transfers().reads());
    container("container_fs_writes_total", "counter", "Cumulative count of writes completed",
        container -> container.transfers().writes());
    limit("container_spec_cpu_period", "CPU period of the container.", ContainerResources::cpuPeriod);
    limit("container_spec_cpu_quota", "CPU quota of the container.", ContainerResources::cpuQuota);
    limit("container_spec_cpu_shares", "CPU share of the container.", ContainerResources::cpuShares);
    limit("container_spec_memory_limit_bytes", "Memory limit for the container.", ContainerResources::memoryLimitBytes);
  }

  private void container(String name, String type, String help, ToDoubleFunction<ContainerSample> value) {
    page.family(name, type, help);
    for (var pod : pods) {
      pod.containers().forEach(container -> page.sample(value.applyAsDouble(container), labels(pod, container)));
    }
  }

  private void limit(String name, String help, ToLongFunction<ContainerResources> value) {
    page.family(name, "gauge", help);
    for (var pod : pods) {
      pod.containers().stream().filter(container -> !container.isSandbox()).forEach(container -> page.sample(
          value.applyAsLong(ContainerResources.of(pod.pod(), container.spec(), memoryBytes)), labels(pod, container)));
    }
  }

  private void network() {
    interfaces("container_network_receive_bytes_total", "Cumulative count of bytes received",
        reading -> reading.received().bytes());
    interfaces("container_network_receive_packets_total", "Cumulative count of packets received",
        reading -> reading.received().packets());
    interfaces("container_network_receive_errors_total", "Cumulative count of errors encountered while receiving",
        reading -> reading.received().errors());
    interfaces("container_network_receive_packets_dropped_total",
        "Cumulative count of packets dropped while receiving", reading -> reading.received().dropped());
    interfaces("container_network_transmit_bytes_total", "Cumulative count of bytes transmitted",
        reading -> reading.sent().bytes());
    interfaces("container_network_transmit_packets_total", "Cumulative count of packets transmitted",
        reading -> reading.sent().packets());
    interfaces("container_network_transmit_errors_total", "Cumulative count of errors encountered while transmitting",
        reading -> reading.sent().errors());
    interfaces("container_network_transmit_packets_dropped_total",
        "Cumulative count of packets dropped while transmitting", reading -> reading.sent().dropped());
  }

  /** All containers of a pod have one network, which counts as its sandbox's. */
  private void interfaces(String name, String help, ToLongFunction<InterfaceSample> value) {
    page.family(name, "counter", help);
    for (var pod : pods) {
      var labels = pod.containers().stream().filter(ContainerSample::isSandbox).findFirst()
          .map(sandbox -> labels(pod, sandbox))
          .orElseGet(() -> labels("", pod.group(), "", "", pod.namespace(), pod.name()));
      for (var reading : pod.interfaces()) {
        page.sample(value.applyAsLong(reading), and(labels, List.of("interface", reading.name())));
      }
    }
  }

  private static List<String> labels(PodSample pod, ContainerSample container) {
    return labels(container.name(), container.group(), container.image(), container.id(),
        pod.namespace(), pod.name());
  }

  private static List<String> labels(
      String container, String id, String image, String name, String namespace, String pod) {
    return List.of("container", container, "id", id, "image", image, "name", name, "namespace", namespace, "pod", pod);
  }

  private static List<String> and(List<String> labels, List<String> more) {
    return more.isEmpty() ? labels : Stream.concat(labels.stream(), more.stream()).toList();
  }
}
