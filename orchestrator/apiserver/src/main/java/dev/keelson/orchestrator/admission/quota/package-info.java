/**
 * The plugin ResourceQuota: limits the total resources of a namespace when objects are created.
 *
 * <p>Start at {@link dev.keelson.orchestrator.admission.quota.ResourceQuotas}. The current usage is in the status of
 * the ResourceQuota objects. This package only increases it: if an object is not created after all, the usage remains
 * too high until the quota controller counts again. The classes are stateless and run on the request's thread.
 *
 * <p>Must not know: HTTP, how objects are stored.
 */
@NullMarked
package dev.keelson.orchestrator.admission.quota;

import org.jspecify.annotations.NullMarked;
