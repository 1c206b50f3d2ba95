/**
 * Counters and histograms for the agent's work, with kubelet's names, labels and buckets.
 *
 * <p>Start at {@link dev.keelson.agent.metrics.LabelledCounter} and {@link dev.keelson.agent.metrics.Timer}. Each part
 * of the agent owns its series, and any thread may count. Nothing runs between scrapes.
 *
 * <p>Must not know: HTTP, the other packages of the agent.
 */
@NullMarked
package dev.keelson.agent.metrics;

import org.jspecify.annotations.NullMarked;
