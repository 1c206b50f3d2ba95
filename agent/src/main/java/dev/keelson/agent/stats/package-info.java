/**
 * The resource usage of a node and its pods, disk usage included: kubelet's summary, and cAdvisor's metrics under the
 * names that dashboards use.
 *
 * <p>Enter at {@link dev.keelson.agent.stats.NodeStatsProvider}. Values are read on request. Only the last CPU times
 * are kept, to compute the usage per second, and an hour of the node's totals. Threads share them under locks.
 *
 * <p>Must not know: who asks, the messages of the container runtime.
 */
@NullMarked
package dev.keelson.agent.stats;

import org.jspecify.annotations.NullMarked;
