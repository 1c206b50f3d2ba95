package dev.keelson.serving.metrics;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.keelson.base.worker.WorkerMetrics;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/** Metrics of this process from the kernel, the JVM and its workers. The kernel's have samples only on Linux. */
public final class ProcessMetrics {
  private static final double NANOS = 1e9;
  private static final double MILLIS = 1e3;
  private static final long KIB = 1_024;

  private final Path status;
  private final UnixOperatingSystemMXBean system;
  private final double startSeconds;

  public ProcessMetrics() {
    this(Path.of("/proc/self/status"));
  }

  ProcessMetrics(Path status) {
    this.status = status;
    this.system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    this.startSeconds = ManagementFactory.getRuntimeMXBean().getStartTime() / MILLIS;
  }

  public List<Family> families() {
    return List.of(
        Family.counter(
            "process_cpu_seconds_total",
            "Total user and system CPU time spent in seconds.",
            () -> system.getProcessCpuTime() / NANOS),
        Family.gauge(
            "process_start_time_seconds",
            "Start time of the process since unix epoch in seconds.",
            () -> startSeconds),
        Family.gauge("process_open_fds", "Number of open file descriptors.", system::getOpenFileDescriptorCount),
        Family.gauge("process_max_fds", "Maximum number of open file descriptors.", system::getMaxFileDescriptorCount),
        Family.gauge("os_fd_used", "The number of used file descriptors.", system::getOpenFileDescriptorCount),
        Family.gauge("os_fd_limit", "The file descriptor limit.", system::getMaxFileDescriptorCount),
        fromStatus("process_resident_memory_bytes", "Resident memory size in bytes.", "VmRSS:"),
        fromStatus("process_virtual_memory_bytes", "Virtual memory size in bytes.", "VmSize:"),
        perWorker("keelson_workers", Family.Kind.GAUGE, "Number of running background workers, by name.",
            WorkerMetrics::workers),
        perWorker("keelson_worker_runs_total", Family.Kind.COUNTER,
            "Number of tasks, messages and timers that background workers have run.", WorkerMetrics::runs),
        perWorker("keelson_worker_failures_total", Family.Kind.COUNTER,
            "Number of runs of background workers that ended with an exception.", WorkerMetrics::failures),
        perWorker("keelson_worker_run_seconds_total", Family.Kind.COUNTER,
            "Duration of the runs of background workers, including the time that they blocked.",
            WorkerMetrics::runSeconds));
  }

  private static Family perWorker(String name, Family.Kind kind, String help, ToDoubleFunction<WorkerMetrics> value) {
    return new Family(name, kind, help, () -> new TreeMap<>(WorkerMetrics.byName()).entrySet().stream()
        .map(worker -> Sample.of(Map.of("name", worker.getKey()), value.applyAsDouble(worker.getValue())))
        .toList());
  }

  /** Reads a gauge from a line of /proc/self/status such as {@code VmRSS: 123 kB}. */
  private Family fromStatus(String name, String help, String key) {
    return new Family(name, Family.Kind.GAUGE, help, () -> lines().stream()
        .filter(line -> line.startsWith(key))
        .map(line -> Sample.of((double) (Long.parseLong(line.replaceAll("\\D", "")) * KIB)))
        .toList());
  }

  private List<String> lines() {
    try {
      return Files.readAllLines(status);
    } catch (IOException _) {
      return List.of();
    }
  }
}
