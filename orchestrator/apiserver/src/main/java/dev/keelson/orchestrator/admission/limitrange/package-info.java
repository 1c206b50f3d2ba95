/**
 * The plugin LimitRanger: defaults and bounds for the resources that containers, pods and claims request.
 *
 * <p>Start at {@link dev.keelson.orchestrator.admission.limitrange.LimitRanger}. The classes are stateless and run on
 * the request's thread.
 *
 * <p>Must not know: HTTP, how objects are stored.
 */
@NullMarked
package dev.keelson.orchestrator.admission.limitrange;

import org.jspecify.annotations.NullMarked;
