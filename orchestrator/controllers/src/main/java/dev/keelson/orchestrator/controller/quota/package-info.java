/**
 * Counts the resources that namespaces use of their quotas. Admission adds new objects; this package notices deletions.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.quota.QuotaController}. It runs on the workers of its control
 * loop. The state is the quota's status.
 *
 * <p>Must not know: how much an object uses, which is in {@link dev.keelson.orchestrator.quota}.
 */
@NullMarked
package dev.keelson.orchestrator.controller.quota;

import org.jspecify.annotations.NullMarked;
