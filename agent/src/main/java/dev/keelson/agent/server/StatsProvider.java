package dev.keelson.agent.server;

/** Provides the resource usage of the node and its pods. Thread-safe; calls block. */
public interface StatsProvider {
  /** {@code /stats/summary}, as JSON. */
  String summary();

  /** {@code /metrics/cadvisor}, in Prometheus' text format. */
  String cadvisor();

  /** {@code /metrics/resource}, in Prometheus' text format. */
  String resource();
}
