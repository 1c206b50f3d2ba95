package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.metrics.v1beta1.PodMetrics;
import dev.keelson.orchestrator.value.Quantity;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Reads the usage of pods from the resource metrics API. */
final class ResourceMetrics {
  private static final ResourceType TYPE = new ResourceType("metrics.k8s.io", "v1beta1", "pods", "PodMetrics");
  private static final Duration DEFAULT_WINDOW = Duration.ofMinutes(1);

  private final ApiClient client;

  ResourceMetrics(ApiClient client) {
    this.client = client;
  }

  /**
   * Returns the usage by pod name.
   *
   * @param container the container to measure; empty for the whole pod
   * @throws UsagePlan.Unknown if there are no measurements
   */
  Map<String, UsageSample> of(String namespace, String selector, String resource, String container) {
    var measured = new HashMap<String, UsageSample>();
    for (var pod : list(namespace, selector, resource)) {
      sumUsage(pod, resource, container).ifPresent(milli -> measured.put(pod.name(), new UsageSample(
          milli, UsageSample.timeOf(pod), window(pod.window()))));
    }
    if (measured.isEmpty()) {
      throw unknown(resource, "no metrics returned from resource metrics API");
    }
    return measured;
  }

  private List<PodMetrics> list(String namespace, String selector, String resource) {
    try {
      return client.list(TYPE, new Selection(namespace, selector, "")).items().stream().map(PodMetrics::of).toList();
    } catch (Refusal refusal) {
      // client-go's message for a group that is not served.
      var cause = refusal.reason() == Reason.NOT_FOUND
          ? "the server could not find the requested resource (get pods.metrics.k8s.io)" : refusal.text();
      throw unknown(resource, "unable to fetch metrics from resource metrics API: " + cause);
    } catch (Unreachable unreachable) {
      throw unknown(resource, "unable to fetch metrics from resource metrics API: " + unreachable.getMessage());
    }
  }

  private static UsagePlan.MetricUnavailable unknown(String resource, String cause) {
    return new UsagePlan.MetricUnavailable("unable to get metrics for resource " + resource + ": " + cause);
  }

  /** Sums the usage. Empty if a container has no measurement, because a partial sum would mislead. */
  private static OptionalLong sumUsage(PodMetrics pod, String resource, String container) {
    long sum = 0;
    var found = false;
    for (var each : pod.containers()) {
      if (container.isEmpty() || each.name().equals(container)) {
        var usage = each.usage().texts().get(resource);
        if (usage == null) {
          return OptionalLong.empty();
        }
        sum += Quantity.parse(usage).milliValue();
        found = true;
      }
    }
    return found ? OptionalLong.of(sum) : OptionalLong.empty();
  }

  /** Parses a Go duration such as {@code 1m0.5s}. */
  private static Duration window(String text) {
    return GoDuration.tryParse(text).orElse(DEFAULT_WINDOW);
  }
}
