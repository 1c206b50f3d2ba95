package dev.keelson.agent.server;

/** Provides the resource usage of the node and its pods. Thread-safe; calls block. */
public interface StatsProvider {
  /** {@code /stats/summary}, as JSON. */
  String summary();

  /** {@code /stats/history}, as JSON: the node's usage in the last hour. */
  String history();

  /** {@code /metrics/cadvisor}, in Prometheus' text format. */
  String cadvisor();

  /** {@code /metrics/resource}, in Prometheus' text format. */
  String resource();
}
