/**
 * Computes how much objects use of a ResourceQuota, for admission and for the quota controller.
 *
 * <p>Start at {@link dev.keelson.orchestrator.quota.QuotaUsage}, or at a {@link dev.keelson.orchestrator.quota.Meter}
 * for one object. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: where objects come from, what happens when a quota is exceeded.
 */
@NullMarked
package dev.keelson.orchestrator.quota;

import org.jspecify.annotations.NullMarked;
