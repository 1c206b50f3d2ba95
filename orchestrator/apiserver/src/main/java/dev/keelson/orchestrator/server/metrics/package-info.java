/**
 * Request metrics for Prometheus, with kube-apiserver's names, labels and buckets.
 *
 * <p>Start at {@link dev.keelson.orchestrator.server.metrics.RequestMetrics}. Request threads update the counters
 * concurrently. Only existing resources are counted, so clients cannot create new series.
 *
 * <p>Must not know: HTTP. If nothing counts a value, the metric is left out.
 */
@NullMarked
package dev.keelson.orchestrator.server.metrics;

import org.jspecify.annotations.NullMarked;
