/**
 * The metrics of a member, with etcd's names, types, labels and buckets.
 *
 * <p>Enter at {@link dev.keelson.api.etcd.metrics.MemberMetrics}. Most values are read from the objects that count
 * them when somebody requests the page; the few counted here are in instruments of the Prometheus library, which any
 * thread may use.
 *
 * <p>Must not know: HTTP. If nothing counts a value, the metric is left out.
 */
@NullMarked
package dev.keelson.api.etcd.metrics;

import org.jspecify.annotations.NullMarked;
