package dev.keelson.agent.server;

import dev.keelson.serving.metrics.Family;
import java.util.List;
import java.util.function.Supplier;

/**
 * The metrics of the agent's other parts, which are read at each scrape.
 *
 * @param agent the metrics for {@code /metrics}
 * @param probes the metrics for {@code /metrics/probes}
 */
public record MetricSources(Supplier<List<Family>> agent, Supplier<List<Family>> probes) {}
