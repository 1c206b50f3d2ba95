/**
 * The HTTP endpoints for operators and probes: health, version, metrics.
 *
 * <p>Start at {@link dev.keelson.api.etcd.ops.OpsEndpoints}. They have no state. Checks that need the store or the
 * cluster run on other threads, so the event loop never waits.
 *
 * <p>Must not know: Netty, Ratis.
 */
@NullMarked
package dev.keelson.api.etcd.ops;

import org.jspecify.annotations.NullMarked;
