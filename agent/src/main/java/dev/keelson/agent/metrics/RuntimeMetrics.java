package dev.keelson.agent.metrics;

import dev.keelson.serving.metrics.Family;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Counts and times the calls to the container runtime. Thread-safe. */
public final class RuntimeMetrics {
  private static final String TYPE = "operation_type";

  private final LabelledCounter calls = new LabelledCounter("kubelet_runtime_operations_total",
      "Calls to the container runtime.", TYPE);
  private final LabelledCounter errors =
      new LabelledCounter("kubelet_runtime_operations_errors_total", "Calls to the container runtime that failed.",
          TYPE);
  private final Timer durations = new Timer("kubelet_runtime_operations_duration_seconds",
      "Duration of calls to the container runtime.", Timer.exponential(0.005, 2.5, 14), TYPE);
  private final Map<String, String> operations = new ConcurrentHashMap<>();
  private final InstantSource clock;

  public RuntimeMetrics(InstantSource clock) {
    this.clock = clock;
  }

  /** Counts and times a call of a gRPC method, such as {@code runtime.v1.RuntimeService/RunPodSandbox}. */
  public <T> T measure(String method, Supplier<T> call) {
    var operation = operations.computeIfAbsent(method, RuntimeMetrics::operation);
    calls.of(operation).increment();
    var failures = errors.of(operation); // Starts at 0, so that rate() shows the first error.
    try (var _ = durations.start(clock, operation)) {
      return call.get();
    } catch (RuntimeException failed) {
      failures.increment();
      throw failed;
    }
  }

  /** Returns kubelet's name for a method, such as {@code run_podsandbox}. */
  private static String operation(String method) {
    return method.substring(method.indexOf('/') + 1).replace("PodSandbox", "Podsandbox")
        .replace("UpdateContainerResources", "UpdateContainer")
        .replaceAll("(?<=.)(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
  }

  public List<Family> families() {
    return List.of(calls.family(), errors.family(), durations.family());
  }
}
