package dev.keelson.agent.server;

import dev.keelson.serving.metrics.Family;
import java.util.List;
import java.util.function.Supplier;

/** Supplies the metrics for {@code /metrics} ({@code agent}) and {@code /metrics/probes} at each scrape. */
public record MetricSources(Supplier<List<Family>> agent, Supplier<List<Family>> probes) {}
