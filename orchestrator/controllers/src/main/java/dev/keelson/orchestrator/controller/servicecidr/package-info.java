/**
 * Maintains the finalizer and the Ready condition of ServiceCIDRs.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.servicecidr.ServiceCidrController}; it runs on the workers of
 * its control loop, and has no state.
 *
 * <p>Must not know: how addresses are allocated, Services.
 */
@NullMarked
package dev.keelson.orchestrator.controller.servicecidr;

import org.jspecify.annotations.NullMarked;
