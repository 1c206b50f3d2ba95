/**
 * Commands for members rather than keys: endpoint, member, alarm, defrag, move-leader, snapshot.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v3.cluster.ClusterCommands}, which lists them. They run on the main thread,
 * except for the parallel probes of {@code endpoint health}.
 *
 * <p>Must not know: HTTP/2, the output formats.
 */
@NullMarked
package dev.keelson.etcdctl.v3.cluster;

import org.jspecify.annotations.NullMarked;
