package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.autoscaling.v2.MetricIdentifier;
import dev.keelson.orchestrator.types.custommetrics.v1beta2.MetricValue;
import dev.keelson.orchestrator.types.custommetrics.v1beta2.MetricValueList;
import dev.keelson.orchestrator.types.meta.v1.APIGroup;
import dev.keelson.orchestrator.types.meta.v1.GroupVersionForDiscovery;
import dev.keelson.orchestrator.value.Quantity;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads custom and external metrics from aggregated API servers such as prometheus-adapter and KEDA. */
final class CustomMetricsClient {
  private static final String CUSTOM = "custom.metrics.k8s.io";
  private static final String EXTERNAL = "external.metrics.k8s.io";

  /** The supported versions, in order of preference. */
  private static final List<String> CUSTOM_VERSIONS = List.of("v1beta2", "v1beta1");

  private static final long DEFAULT_WINDOW_SECONDS = 60;

  private final ApiClient client;

  CustomMetricsClient(ApiClient client) {
    this.client = client;
  }

  /** Returns a metric by pod name, for the pods that match the label selector {@code pods}. */
  Map<String, UsageSample> ofPods(String namespace, String pods, MetricIdentifier metric) {
    var items = custom(metric, "/namespaces/" + namespace + "/pods/*/" + encode(metric.name())
        + "?labelSelector=" + encode(pods) + selector(metric));
    var measured = new HashMap<String, UsageSample>();
    items.forEach(item -> measured.put(item.describedObject().name(),
        new UsageSample(value(item), UsageSample.timeOf(item), window(item))));
    return measured;
  }

  /**
   * Returns a metric of one object, in thousandths.
   *
   * @param object the path segment, such as {@code services/web}; empty for the namespace itself
   */
  long ofObject(String namespace, String object, MetricIdentifier metric) {
    var subpath = "/namespaces/" + namespace + "/" + (object.isEmpty() ? "metrics" : object) + "/"
        + encode(metric.name());
    var selectorParam = selector(metric);
    return value(custom(metric, subpath + (selectorParam.isEmpty() ? "" : "?" + selectorParam.substring(1)))
        .getFirst());
  }

  /** Returns the sum of an external metric over all its series, in thousandths. */
  long external(String namespace, MetricIdentifier metric) {
    var path = "/apis/" + EXTERNAL + "/v1beta1/namespaces/" + namespace + "/" + encode(metric.name())
        + "?labelSelector=" + encode(LabelSelector.of(metric.selector()).toString());
    return items(path, metric, "external").stream().mapToLong(CustomMetricsClient::value).sum();
  }

  private List<MetricValue> custom(MetricIdentifier metric, String subpath) {
    return items("/apis/" + CUSTOM + "/" + version() + subpath, metric, "custom");
  }

  /** Discovers the API version, which differs between adapters. */
  private String version() {
    try {
      var served = APIGroup.of(client.read("/apis/" + CUSTOM)).versions().stream()
          .map(GroupVersionForDiscovery::version).toList();
      return CUSTOM_VERSIONS.stream().filter(served::contains).findFirst()
          .orElseThrow(CustomMetricsClient::unregistered);
    } catch (Refusal refusal) {
      throw refusal.reason() == Reason.NOT_FOUND ? unregistered() : failed("custom", refusal.text());
    } catch (Unreachable unreachable) {
      throw failed("custom", String.valueOf(unreachable.getMessage()));
    }
  }

  private static UsagePlan.MetricUnavailable unregistered() {
    return failed("custom", "no custom metrics API (" + CUSTOM + ") registered");
  }

  /** All versions of custom and external metrics have the value in the same field. */
  private List<MetricValue> items(String path, MetricIdentifier metric, String kind) {
    try {
      var items = MetricValueList.of(client.read(path)).items();
      if (items.isEmpty()) {
        throw new UsagePlan.MetricUnavailable("no metrics returned from " + kind + " metrics API");
      }
      return items;
    } catch (Refusal refusal) {
      // client-go's message for a group that is not served.
      throw failed(kind, refusal.isUnknownResource()
          ? "the server could not find the requested resource (get " + metric.name() + "." + kind + ".metrics.k8s.io)"
          : refusal.text());
    } catch (Unreachable unreachable) {
      throw failed(kind, String.valueOf(unreachable.getMessage()));
    }
  }

  private static UsagePlan.MetricUnavailable failed(String kind, String cause) {
    return new UsagePlan.MetricUnavailable("unable to fetch metrics from " + kind + " metrics API: " + cause);
  }

  private static String selector(MetricIdentifier metric) {
    var text = LabelSelector.of(metric.selector()).toString();
    return text.isEmpty() ? "" : "&metricLabelSelector=" + encode(text);
  }

  private static long value(MetricValue item) {
    return item.hasValue() ? Quantity.parse(item.valueText()).milliValue() : 0;
  }

  /** Newer versions say {@code windowSeconds}, older ones {@code window}. */
  private static Duration window(MetricValue item) {
    var json = item.json();
    return Duration.ofSeconds(json.path("windowSeconds").asLong(json.path("window").asLong(DEFAULT_WINDOW_SECONDS)));
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
