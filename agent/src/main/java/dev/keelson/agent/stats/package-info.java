/**
 * The resource usage of a node and its pods, disk usage included: kubelet's summary, and cAdvisor's metrics under the
 * names that dashboards use.
 *
 * <p>Start at {@link dev.keelson.agent.stats.NodeStatsProvider}. Each request's thread reads the values itself. Only
 * the last CPU times are kept, to compute the usage per second, and an hour of the node's totals, which the worker
 * "usage-history" samples.
 *
 * <p>Must not know: who the client is, and the messages of the container runtime.
 */
@NullMarked
package dev.keelson.agent.stats;

import org.jspecify.annotations.NullMarked;
