/**
 * The metrics of a member, with etcd's names, types, labels and buckets.
 *
 * <p>Start at {@link dev.keelson.api.etcd.metrics.MemberMetrics}. Most values are read from the objects that count them
 * at each scrape. The counters in this package are thread-safe.
 *
 * <p>Must not know: HTTP. If nothing counts a value, the metric is left out.
 */
@NullMarked
package dev.keelson.api.etcd.metrics;

import org.jspecify.annotations.NullMarked;
