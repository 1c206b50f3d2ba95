package dev.keelson.orchestrator.authz.webhook;

import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.MetricVector;
import java.util.List;
import java.util.stream.Stream;

/** The metrics of authorizers, with kube-apiserver's names. They survive a reload. Thread-safe. */
final class AuthorizationMetrics {
  private static final String PREFIX = "apiserver_authorization_";

  final MetricVector decisions = counter("decisions_total", "Final decisions.", "type", "name", "decision");
  final MetricVector evaluations = counter("webhook_evaluations_total", "Calls of webhooks.", "name", "result");
  final MetricVector failedOpen =
      counter("webhook_evaluations_fail_open_total", "Failed calls that counted as no opinion.", "name", "result");
  final MetricVector exclusions =
      counter("match_condition_exclusions_total", "Requests that skipped a webhook.", "type", "name");
  final MetricVector conditionErrors =
      counter("match_condition_evaluation_errors_total", "Match conditions that failed.", "type", "name");
  final MetricVector durations = new MetricVector(
      Family.Kind.HISTOGRAM, PREFIX + "webhook_duration_seconds", "Duration of calls of webhooks.", "name", "result");

  private static MetricVector counter(String name, String help, String... labels) {
    return new MetricVector(Family.Kind.COUNTER, PREFIX + name, help, labels);
  }

  List<Family> families() {
    return Stream.of(decisions, evaluations, failedOpen, exclusions, conditionErrors, durations)
        .map(MetricVector::family).toList();
  }
}
