/**
 * Metrics of controllers and scheduler for Prometheus, with the names, labels and buckets of client-go and
 * kube-scheduler.
 *
 * <p>Start at {@link dev.keelson.orchestrator.metrics.WorkMetrics}. All classes are thread-safe.
 *
 * <p>Must not know: HTTP. If nothing counts a value, the metric is left out.
 */
@NullMarked
package dev.keelson.orchestrator.metrics;

import org.jspecify.annotations.NullMarked;
