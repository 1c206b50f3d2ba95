/**
 * Creates ResourceClaims from templates, and reserves and releases them as their pods come and go.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.device.ResourceClaimController} and
 * {@link dev.keelson.orchestrator.controller.device.ClaimReleaseController}. Both run on the workers of their control
 * loops, and have no state.
 *
 * <p>Must not know: how devices are chosen or prepared.
 */
@NullMarked
package dev.keelson.orchestrator.controller.device;

import org.jspecify.annotations.NullMarked;
