/**
 * Renders the /metrics page of every server for Prometheus, and provides the metrics that every process has.
 *
 * <p>Start at {@link dev.keelson.serving.metrics.Registry}. The thread that serves a scrape reads the values.
 *
 * <p>Must not know: HTTP, and what a server does.
 */
@NullMarked
package dev.keelson.serving.metrics;

import org.jspecify.annotations.NullMarked;
