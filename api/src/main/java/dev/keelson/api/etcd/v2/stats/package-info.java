/**
 * {@code /v2/stats}: requests of this member, the progress of its followers, the use of its tree.
 *
 * <p>Start at {@link dev.keelson.api.etcd.v2.stats.StatsEndpoints}. All counters are elsewhere;
 * {@link dev.keelson.api.etcd.v2.stats.LeaderTracker} records when the leader was first seen. Requests run on their
 * connection's event loop.
 *
 * <p>Must not know: Ratis, the client's identity.
 */
@NullMarked
package dev.keelson.api.etcd.v2.stats;

import org.jspecify.annotations.NullMarked;
