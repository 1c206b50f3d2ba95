/**
 * gRPC's standard health service.
 *
 * <p>Start at {@link dev.keelson.api.etcd.health.HealthService}, which is thread-safe.
 *
 * <p>Must not know: the store, the cluster. etcd's own health endpoints are in {@link dev.keelson.api.etcd.ops}.
 */
@NullMarked
package dev.keelson.api.etcd.health;

import org.jspecify.annotations.NullMarked;
