/**
 * The page of metrics that Prometheus reads from every server, and the metrics that every process has.
 *
 * <p>Enter at {@link dev.keelson.serving.metrics.Registry}. Values are asked for when somebody requests the page, on
 * any thread.
 *
 * <p>Must not know: HTTP, and what a server does.
 */
@NullMarked
package dev.keelson.serving.metrics;

import org.jspecify.annotations.NullMarked;
